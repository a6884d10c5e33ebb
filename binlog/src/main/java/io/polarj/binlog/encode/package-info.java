/** Encodes rows and statements as the events of MySQL's binary log. */
package io.polarj.binlog.encode;
