/** The definitions of stored procedures, functions and triggers, and their uses in expressions. */
package io.polarj.sql.metadata.program;
