/**
 * Replication from a MySQL or MariaDB source into the primary. {@link
 * io.polarj.sql.follow.Follower} is the entry point.
 */
package io.polarj.sql.follow;
