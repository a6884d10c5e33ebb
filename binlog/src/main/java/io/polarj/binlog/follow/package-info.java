/**
 * Replication from a MySQL or MariaDB source into the primary. {@link
 * io.polarj.binlog.follow.BinlogFollower} is the entry point.
 */
package io.polarj.binlog.follow;
