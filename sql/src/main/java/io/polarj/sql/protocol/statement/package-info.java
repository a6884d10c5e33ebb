/** Runs the statements of a connection: prepared statements, parameters, cursors and statistics. */
package io.polarj.sql.protocol.statement;
