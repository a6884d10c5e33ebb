package io.polarj.platform.progress;

import io.polarj.platform.clock.Clock;
import io.polarj.platform.clock.SystemClock;
import io.polarj.platform.disk.ByteSize;
import java.time.Duration;
import java.util.function.LongFunction;

/**
 * Reports how many bytes an operation has processed, and estimates the time left from the average
 * rate. An operation that ends within the display's interval reports nothing. Thread-safe.
 */
public final class Progress implements AutoCloseable {
  private final String label;
  private final LongFunction<String> unit;
  private final ProgressDisplay display;
  private final Clock clock;
  private final long startNanos;
  private long shownNanos;
  private long totalBytes;
  private long doneBytes;
  private boolean closed;

  /** A total of 0 means unknown. */
  public Progress(String label, long totalBytes, ProgressDisplay display, Clock clock) {
    this(label, totalBytes, ByteSize::format, display, clock);
  }

  /** For work that is not measured in bytes. {@code unit} formats an amount of it. */
  public Progress(
      String label, long total, LongFunction<String> unit, ProgressDisplay display, Clock clock) {
    this.unit = unit;
    this.label = label;
    this.totalBytes = total;
    this.display = display;
    this.clock = clock;
    startNanos = clock.nanoTime();
    shownNanos = startNanos;
  }

  /** Reports on standard error, so that a command's output stays parseable. */
  public static Progress start(String label, long totalBytes) {
    return new Progress(label, totalBytes, ProgressDisplay.standardError(), SystemClock.INSTANCE);
  }

  /** Reports in the log, so it needs no closing. */
  public static Progress logged(String label, long totalBytes) {
    return new Progress(label, totalBytes, ProgressDisplay.log(), SystemClock.INSTANCE);
  }

  /** Counts without reporting. */
  public static Progress silent() {
    return new Progress("", 0, _ -> {}, SystemClock.INSTANCE);
  }

  /** For work that is discovered after the start. A negative amount withdraws work. */
  public synchronized void addTotal(long bytes) {
    totalBytes += bytes;
  }

  public synchronized void advance(long bytes) {
    doneBytes += bytes;
    long now = clock.nanoTime();
    if (!closed && now - shownNanos >= display.interval().toNanos()) {
      shownNanos = now;
      display.show(label + ": " + describe(now - startNanos));
    }
  }

  /** Adds a step of an estimated size to the total. */
  public Part part(long bytes) {
    addTotal(bytes);
    return new Part(bytes);
  }

  /** A step that counts as exactly its estimate, whatever it reports. Not thread-safe. */
  public final class Part {
    /** Smaller amounts are collected first, so that a caller can report each record. */
    private static final long MIN_REPORT_BYTES = 256 << 10;

    private long remainingBytes;
    private long unreportedBytes;

    private Part(long bytes) {
      remainingBytes = bytes;
    }

    public void advance(long bytes) {
      unreportedBytes += bytes;
      if (unreportedBytes >= MIN_REPORT_BYTES) {
        report(Math.min(unreportedBytes, remainingBytes));
      }
    }

    public void finish() {
      report(remainingBytes);
    }

    private void report(long bytes) {
      unreportedBytes = 0;
      remainingBytes -= bytes;
      Progress.this.advance(bytes);
    }
  }

  public synchronized long doneBytes() {
    return doneBytes;
  }

  public synchronized long totalBytes() {
    return totalBytes;
  }

  private String describe(long elapsedNanos) {
    String done = unit.apply(doneBytes);
    if (doneBytes == 0 || doneBytes > totalBytes) {
      return done + " in " + format(elapsedNanos / 1e9);
    }
    double secondsLeft = elapsedNanos / 1e9 * (totalBytes - doneBytes) / doneBytes;
    return "%s of %s (%s%%), %s left"
        .formatted(done, unit.apply(totalBytes), 100 * doneBytes / totalBytes, format(secondsLeft));
  }

  private static String format(double seconds) {
    Duration time = Duration.ofSeconds((long) Math.ceil(seconds));
    if (time.toHours() > 0) {
      return time.toHours() + " h " + time.toMinutesPart() + " min";
    }
    return (time.toMinutes() > 0 ? time.toMinutes() + " min " : "") + time.toSecondsPart() + " s";
  }

  /** Call it before printing the result, which would otherwise share a terminal's line. */
  @Override
  public synchronized void close() {
    if (!closed && shownNanos != startNanos) {
      display.clear();
    }
    closed = true;
  }
}
