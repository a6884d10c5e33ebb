package io.polarj.backup;

import io.polarj.platform.disk.ByteSize;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/** Reports a step's percentage once a second and at its end. Thread-safe. */
final class Progress {
  private static final long INTERVAL_NANOS = 1_000_000_000L;

  private final String step;
  private final long total;
  private final LongFunction<String> unit;
  private final Consumer<String> output;
  private long done;
  private long reportedNanos = System.nanoTime();

  Progress(String step, long totalBytes, Consumer<String> output) {
    this(step, totalBytes, ByteSize::format, output);
  }

  Progress(String step, long total, LongFunction<String> unit, Consumer<String> output) {
    this.step = step;
    this.total = total;
    this.unit = unit;
    this.output = output;
  }

  synchronized void add(long amount) {
    done += amount;
    if (done == total || System.nanoTime() - reportedNanos >= INTERVAL_NANOS) {
      reportedNanos = System.nanoTime();
      output.accept(
          "%s: %s of %s (%d%%)"
              .formatted(
                  step, unit.apply(done), unit.apply(total), 100 * done / Math.max(1, total)));
    }
  }
}
