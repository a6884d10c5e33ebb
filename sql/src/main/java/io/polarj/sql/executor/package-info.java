/** The single entry point for statements: parses, authorizes and runs them. */
package io.polarj.sql.executor;
