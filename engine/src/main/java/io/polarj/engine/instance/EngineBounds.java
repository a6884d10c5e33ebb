package io.polarj.engine.instance;

import io.polarj.engine.buffer.FlushBound;
import io.polarj.engine.storage.RedoFeed;
import io.polarj.engine.trx.PurgeHorizon;
import java.util.function.LongSupplier;

/**
 * The limits that replicas, standbys and the redo archive impose on a primary's engine, and the one
 * that it imposes on their reads. After {@link StoredDatabase#openHeld}, flushing and purge are
 * blocked until their bounds are set, and redo removal until {@link #releaseStartupRedoHold}.
 * Thread-safe.
 */
public final class EngineBounds {
  private final PrimaryComponents components;

  EngineBounds(PrimaryComponents components) {
    this.components = components;
  }

  /** Sets the LSN up to which pages may be flushed (R3). */
  public void flushBound(FlushBound bound) {
    components.hooks.flushBound = bound;
  }

  /** Slows the writers down as the log's end approaches that distance from the LSN (R9). */
  public void paceWriters(LongSupplier pacedLsn, long maxLagBytes) {
    components.kernel.throttle().followReplicas(pacedLsn, maxLagBytes);
  }

  /** Whether writers pause because the checkpoint is too old, for any reason. */
  public boolean writersAwaitCheckpoint() {
    return components.kernel.throttle().awaitsCheckpoint();
  }

  /** Whether statements wait for frames, whose pages the flush bound may be holding. */
  public boolean statementsAwaitFrames() {
    return components.kernel.pool().lacksFrames();
  }

  /** Sets an LSN that purge never passes, whatever its wait limit; Long.MAX_VALUE for none. */
  public void purgeHorizon(LongSupplier bound) {
    components.purge.remoteBound(bound);
  }

  /** Where replicas and standbys register their snapshots (R5). */
  public PurgeHorizon purgeHorizon() {
    return components.purge.horizon();
  }

  /** Lets redo be removed. Add every {@link RedoFeed#hold hold} before this call (E4). */
  public void releaseStartupRedoHold() {
    components.kernel.checkpointer().release(PrimaryComponents.STARTUP_REDO_HOLD);
  }

  /** Sets the barrier at which DDL waits for the replicas (R6). */
  public void ddlBarrier(DdlBarrier barrier) {
    components.hooks.ddlBarrier = barrier;
  }

  /** The LSN of the newest durable commit, which a strict read must wait for. */
  public long durableCommitLsn() {
    return components.transactions.newestDurableEnd();
  }
}
