package io.polarj.engine.instance;

import java.util.List;

/**
 * The replicas' part in a DDL statement (R6). They grant its metadata lock before the change and
 * apply the change before the statement returns. Called by the statement's thread, which holds no
 * latch.
 */
public interface DdlBarrier {
  /** For a primary without replicas. */
  DdlBarrier NONE =
      new DdlBarrier() {
        @Override
        public LockState awaitLock(long lockId, long lsn, long timeoutNanos) {
          return LockState.GRANTED;
        }

        @Override
        public void await(long lsn) {}
      };

  /**
   * The state of a DDL lock across all replicas.
   *
   * @param readers descriptions of the sessions that block the lock; empty if it is granted, or
   *     only waits for a replica to apply redo or lose its lease
   */
  record LockState(boolean granted, List<String> readers) {
    public static final LockState GRANTED = new LockState(true, List.of());
  }

  /** Waits up to the timeout for every replica to grant the lock that was logged below the LSN. */
  LockState awaitLock(long lockId, long lsn, long timeoutNanos);

  /** Returns when every replica has applied the redo below the LSN or has stopped serving reads. */
  void await(long lsn);
}
