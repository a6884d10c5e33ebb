package io.polarj.engine.redo;

import org.jspecify.annotations.NullMarked;

/**
 * Decides how fast a new redo file is zero-filled. Commits queue behind the zeros in storage, so
 * those come slowly while the log is in use, but never so slowly that the file is incomplete when
 * half of the previous one is used. Not thread-safe.
 */
@NullMarked
final class FillPace {
  /** A pause, and then a write of so many zeros. */
  record Step(long pauseMillis, int bytes) {}

  static final Step FULL_SPEED = new Step(0, 1 << 20);
  static final Step SLOW = new Step(20, 128 << 10);

  private final long previousFileLsn;
  private long seenLsn;

  /** {@code previousFileLsn} is the first LSN of the file before the new one. */
  FillPace(long previousFileLsn, long writtenLsn) {
    this.previousFileLsn = previousFileLsn;
    this.seenLsn = writtenLsn;
  }

  Step next(long filledBytes, long writtenLsn) {
    boolean inUse = writtenLsn != seenLsn;
    seenLsn = writtenLsn;
    return inUse && filledBytes > 2 * (writtenLsn - previousFileLsn) ? SLOW : FULL_SPEED;
  }
}
