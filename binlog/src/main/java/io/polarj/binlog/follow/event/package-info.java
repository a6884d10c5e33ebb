/**
 * Decodes the binlog events of MySQL and MariaDB, without I/O. Input is not trusted: an invalid
 * event fails with error 1610.
 */
package io.polarj.binlog.follow.event;
