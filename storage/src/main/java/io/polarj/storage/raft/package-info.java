/**
 * ParallelRaft: the replicated log of one chunk, which acknowledges, commits and applies entries
 * out of order. This package holds the settings and the request types. The subpackages, each of
 * which uses only those before it, are {@code log}, {@code message}, {@code apply}, {@code copy}
 * and {@code replica}.
 *
 * <p>Sans-I/O: a {@code RaftReplica} is confined to one event loop and does I/O only through {@code
 * RaftLog}, {@code ChunkStore} and {@code RaftTransport}. PARALLEL_RAFT.md lists the invariants
 * INV-RAFT-n.
 */
package io.polarj.storage.raft;
