/**
 * The roles of a replica: elections, replication, reads and membership changes. {@link RaftReplica}
 * is the entry point, and {@code Roles} describes the state machine.
 */
package io.polarj.storage.raft.replica;
