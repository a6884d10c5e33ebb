/**
 * Assembles a ChunkServer's disk: the WAL, the block table, checkpoints, and the replicas, each
 * with its {@link io.polarj.storage.raft.log.RaftLog} and {@link
 * io.polarj.storage.raft.apply.ChunkStore}.
 */
package io.polarj.storage.store;
