/**
 * Applies committed entries to a {@link ChunkStore}, out of order where they do not overlap, and
 * orders reads against them.
 */
package io.polarj.storage.raft.apply;
