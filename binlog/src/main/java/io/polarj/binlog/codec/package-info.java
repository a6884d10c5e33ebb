/**
 * Writes the binlog events of MySQL, and reads those of MySQL and MariaDB, without I/O. A format's
 * writer and reader are in one class. Input is not trusted: an invalid event fails with error 1610.
 */
package io.polarj.binlog.codec;
