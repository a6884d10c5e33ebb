package io.polarj.backup.repository;

import io.polarj.platform.clock.SystemClock;
import io.polarj.platform.disk.ByteSize;
import io.polarj.platform.progress.Progress;
import io.polarj.platform.progress.ProgressDisplay;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * A step of a command. It shows its progress and the time left on standard error, and adds one line
 * to the command's output when it is complete. Thread-safe.
 */
public final class Step implements AutoCloseable {
  private final String label;
  private final LongFunction<String> unit;
  private final Consumer<String> output;
  private final Progress progress;

  private Step(String label, long total, LongFunction<String> unit, Consumer<String> output) {
    this.label = label;
    this.unit = unit;
    this.output = output;
    progress =
        new Progress(label, total, unit, ProgressDisplay.standardError(), SystemClock.INSTANCE);
  }

  public static Step ofBytes(String label, long totalBytes, Consumer<String> output) {
    return new Step(label, totalBytes, ByteSize::format, output);
  }

  public static Step ofObjects(String label, long count, Consumer<String> output) {
    return new Step(label, count, Long::toString, output);
  }

  public void advance(long amount) {
    progress.advance(amount);
  }

  @Override
  public void close() {
    progress.close();
    long total = progress.totalBytes();
    if (total > 0 && progress.doneBytes() >= total) {
      output.accept("%1$s: %2$s of %2$s (100%%)".formatted(label, unit.apply(total)));
    }
  }
}
