package io.polarj.sql.plan.range;

/** Bounds the time and memory of one range analysis, in cuts that are merged. Not thread-safe. */
final class WorkLimit {
  private long remaining;

  WorkLimit(long cuts) {
    this.remaining = cuts;
  }

  static WorkLimit none() {
    return new WorkLimit(Long.MAX_VALUE);
  }

  /** Returns whether the work is within the limit. */
  boolean spend(int cuts) {
    remaining -= cuts;
    return !exceeded();
  }

  boolean exceeded() {
    return remaining < 0;
  }
}
