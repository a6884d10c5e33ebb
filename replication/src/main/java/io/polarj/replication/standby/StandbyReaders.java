package io.polarj.replication.standby;

import io.polarj.engine.replay.StandbyRedo;

/**
 * The nodes that read a standby's volume, as its writer sees them. Thread-safe and non-blocking.
 */
public interface StandbyReaders {
  /** Called once, as soon as the volume is consistent. */
  void start(StandbyRedo redo);

  /** Pages may be written up to this LSN (R3). */
  long flushLsn();

  /** Redo from this LSN on must be kept (E4). */
  long retainLsn();

  /** The oldest snapshot (R5). */
  long purgeLsn();

  /** How far reads are behind the received redo. */
  long lagMillis();

  /** How long readers of the previous writer may still be serving. A base copy waits that long. */
  long leaseNanos();
}
