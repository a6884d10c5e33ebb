/** Encodes responses: OK, EOF and ERR packets, column definitions and rows. */
package io.polarj.sql.protocol.reply;
