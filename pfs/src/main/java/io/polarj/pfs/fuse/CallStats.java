package io.polarj.pfs.fuse;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/**
 * Counts and times the operations on a mount by type. Recording is lock-free and never waits for
 * readers.
 */
final class CallStats {
  private static final int DIGITS = 2;
  private static final String LINE = "%-10s %12s %8s %16s %10s %10s %10s%n";

  private final Map<Call, Counter> counters = new EnumMap<>(Call.class);

  private static final class Counter {
    private final Recorder nanos = new Recorder(DIGITS);
    private final LongAdder errors = new LongAdder();
    private final LongAdder bytes = new LongAdder();

    /** The intervals accumulated so far. Guarded by the enclosing instance. */
    private final Histogram seen = new Histogram(DIGITS);
  }

  CallStats() {
    for (Call call : Call.values()) {
      counters.put(call, new Counter());
    }
  }

  /** {@code bytes} is the amount of file data transferred. */
  void ended(Call call, long nanos, boolean failed, long bytes) {
    Counter counter = counters.get(call);
    counter.nanos.recordValue(Math.max(0, nanos));
    if (failed) {
      counter.errors.increment();
    }
    if (bytes > 0) {
      counter.bytes.add(bytes);
    }
  }

  /** Returns a table of all operations since mounting. */
  synchronized String table() {
    StringBuilder table = new StringBuilder();
    table.append(LINE.formatted("call", "count", "errors", "bytes", "p50 us", "p99 us", "max us"));
    counters.forEach((call, counter) -> {
      Histogram all = counter.seen;
      all.add(counter.nanos.getIntervalHistogram());
      if (all.getTotalCount() > 0) {
        table.append(
            LINE.formatted(
                call,
                all.getTotalCount(),
                counter.errors.sum(),
                counter.bytes.sum(),
                micros(all.getValueAtPercentile(50)),
                micros(all.getValueAtPercentile(99)),
                micros(all.getMaxValue())));
      }
    });
    return table.toString();
  }

  private static String micros(long nanos) {
    return "%.1f".formatted(nanos / 1000.0);
  }
}
