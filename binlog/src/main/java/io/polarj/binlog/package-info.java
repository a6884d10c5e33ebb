/** Writes and serves MySQL's binary log, and follows that of another server. */
package io.polarj.binlog;
