package io.polarj.replication.standby;

import io.polarj.engine.replay.StandbyKernel;

/**
 * The nodes that read a standby's volume, as its writer sees them. Thread-safe and non-blocking.
 */
public interface StandbyReaders {
  /** For a volume that no node reads. */
  StandbyReaders NONE = new StandbyReaders() {};

  /** Called once, as soon as the volume is consistent. */
  default void start(StandbyKernel kernel) {}

  /** Pages may be written up to this LSN (R3). */
  default long flushLsn() {
    return Long.MAX_VALUE;
  }

  /** Redo from this LSN on must be kept (E4). */
  default long retainLsn() {
    return Long.MAX_VALUE;
  }

  /** The oldest snapshot (R5). */
  default long purgeLsn() {
    return Long.MAX_VALUE;
  }

  /** How far reads are behind the received redo. */
  default long lagMillis() {
    return 0;
  }

  /** How long readers of the previous writer may still be serving. A base copy waits that long. */
  default long leaseNanos() {
    return 0;
  }
}
