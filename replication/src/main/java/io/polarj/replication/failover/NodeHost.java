package io.polarj.replication.failover;

import io.polarj.polarctrl.topology.Member;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The I/O side of a {@link NodeAgent}. The agent calls it on the node's loop, so no method may
 * block. Futures may complete on any thread.
 */
public interface NodeHost {
  /**
   * The state of the node's replica.
   *
   * @param heardAtNanos when a message from the primary last arrived; 0 if none has
   */
  record Progress(boolean serving, long appliedLsn, long heardAtNanos) {
    public static final Progress NONE = new Progress(false, 0, 0);
  }

  Progress progress();

  /** Points the node's replica at the primary, which may be this node. Must be idempotent. */
  void follow(Member primary);

  /** Raises the volume's epoch if it is still {@code afterEpoch}. Yields the new epoch. */
  CompletableFuture<Long> fence(long afterEpoch);

  /** Recovers the database and starts to serve replicas, but not clients. */
  CompletableFuture<Void> recover(PrimaryLease lease);

  /** Admits clients. Only the named nodes can hold replica leases from earlier primaries. */
  void serve(Set<String> leaseHolders);

  /** Writes to the volume under this node's epoch. Yields false if the write was fenced. */
  CompletableFuture<Boolean> probe();

  /** Stops writing and disconnects clients; with {@code drain}, open transactions finish first. */
  CompletableFuture<Void> stepDown(boolean drain);
}
