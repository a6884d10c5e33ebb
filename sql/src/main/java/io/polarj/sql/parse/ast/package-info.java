/** Parsed statements as plain records, before name resolution. */
package io.polarj.sql.parse.ast;
