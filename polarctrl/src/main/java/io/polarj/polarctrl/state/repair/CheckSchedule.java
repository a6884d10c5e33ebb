package io.polarj.polarctrl.state.repair;

/**
 * Times a check that visits every chunk. It runs once per second while it finds work. Otherwise its
 * interval grows with the number of chunks, so that its share of the CPU stays constant.
 */
final class CheckSchedule {
  private static final long SECOND_NANOS = 1_000_000_000L;
  private static final int IDLE_CHUNKS_PER_SECOND = 256;

  private long checkedNanos;
  private long intervalNanos;

  /** Returns whether a check is due, and if so counts it as begun. */
  boolean begin(long nowNanos) {
    if (intervalNanos > 0 && nowNanos - checkedNanos < intervalNanos) {
      return false;
    }
    checkedNanos = nowNanos;
    intervalNanos = SECOND_NANOS;
    return true;
  }

  /** The check has found no work in that many chunks. */
  void idle(int chunks) {
    intervalNanos = SECOND_NANOS * Math.max(1, chunks / IDLE_CHUNKS_PER_SECOND);
  }

  /** Something has changed that may need work. */
  void expedite() {
    intervalNanos = Math.min(intervalNanos, SECOND_NANOS);
  }
}
