package io.polarj.sql.session.monitor;

import io.polarj.sql.context.StatusCounter;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;

/**
 * Status counters and a latency histogram. One thread writes them, without atomic instructions; any
 * thread may read.
 */
final class Counters {
  private static final int TOTAL_NANOS = StatusCounter.values().length;
  private static final int FIRST_BUCKET = TOTAL_NANOS + 1;

  private final AtomicLongArray values =
      new AtomicLongArray(FIRST_BUCKET + LatencyHistogram.BUCKETS);

  private static int index(StatusCounter counter) {
    return counter.ordinal();
  }

  long get(StatusCounter counter) {
    return values.getOpaque(index(counter));
  }

  void add(StatusCounter counter, long amount) {
    add(index(counter), amount);
  }

  private void add(int index, long amount) {
    values.setOpaque(index, values.getPlain(index) + amount);
  }

  void addLatency(long nanos) {
    add(TOTAL_NANOS, nanos);
    add(FIRST_BUCKET + LatencyHistogram.bucket(nanos), 1);
  }

  void addAll(Counters other) {
    for (int i = 0; i < values.length(); i++) {
      add(i, other.values.getOpaque(i));
    }
  }

  Counters copy() {
    Counters copy = new Counters();
    copy.addAll(this);
    return copy;
  }

  LatencyHistogram latency() {
    return new LatencyHistogram(
        IntStream.range(FIRST_BUCKET, values.length()).mapToObj(values::getOpaque).toList(),
        values.getOpaque(TOTAL_NANOS));
  }
}
