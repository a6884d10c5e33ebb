/** A database node's side of failover: promotion, demotion and the primary's lease. */
package io.polarj.replication.failover;
