/**
 * An exhaustive model check of the consensus rules, independent of their implementation. It covers
 * three replicas, two log indexes, two addresses and up to three elections.
 *
 * <p>{@code PublishedRules} is ParallelRaft as in the paper, and yields the shortest history in
 * which a ghost entry overwrites a newer one. {@code CorrectedRules} is what {@code
 * io.polarj.storage.raft} implements, and has no violation. An {@code Omission} removes one
 * correction. Start at {@code ModelCheck}.
 */
package io.polarj.verify.storage.model;
