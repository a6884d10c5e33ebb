/** The replica's side of replication: attachment, redo apply and reads under a lease. */
package io.polarj.replication.replica;
