/**
 * The MySQL client/server protocol on Netty: listeners, the handshake and the command phase. Each
 * connection has its own thread, which drives its own event loop. A statement therefore runs to
 * completion on the thread that read it, and may block there on pages, locks and the redo log.
 */
package io.polarj.sql.protocol;
