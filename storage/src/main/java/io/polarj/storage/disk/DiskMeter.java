package io.polarj.storage.disk;

import io.polarj.platform.clock.Clock;
import io.polarj.storage.protocol.NodeMetrics;
import java.util.ArrayDeque;
import org.HdrHistogram.Histogram;

/**
 * Counts and times a disk's I/Os, and decides from the last ten seconds whether it is slow or
 * failing. Latencies cover the last one to two minutes, because totals since the start would hide a
 * disk that has become slow. Confined to one event loop.
 */
public final class DiskMeter {
  private static final int SLOTS = 10;
  private static final long SLOT_NANOS = 1_000_000_000L;
  private static final int MIN_SAMPLES = 10;
  private static final int STALL_FACTOR = 5;
  private static final long MAX_MICROS = 60_000_000L;

  /** More failed reads than this in ten seconds fail the disk instead of being repaired. */
  public static final int MAX_READ_ERRORS = 64;

  private final Clock clock;
  private final long slowNanos;
  private final Counter reads = new Counter();
  private final Counter writes = new Counter();
  private final Counter flushes = new Counter();

  /** Oldest first. The first is in flight; later ones may have completed. */
  private final ArrayDeque<Request> pending = new ArrayDeque<>();

  private int inFlight;
  private final Slot[] slots = new Slot[SLOTS];

  /** The statistics of one kind of request. */
  private final class Counter {
    /** Reset alternately, one each minute. The older one is reported. */
    private final Histogram[] micros = {new Histogram(MAX_MICROS, 2), new Histogram(MAX_MICROS, 2)};

    private long minute;
    long count;
    long bytes;
    long errors;

    void took(long nanos) {
      forget();
      for (Histogram histogram : micros) {
        histogram.recordValue(Math.min(MAX_MICROS, nanos / 1_000));
      }
    }

    NodeMetrics.Latency latency() {
      forget();
      Histogram longer = micros[(int) (1 - minute % 2)];
      return longer.getTotalCount() == 0
          ? NodeMetrics.Latency.NONE
          : new NodeMetrics.Latency(
              longer.getValueAtPercentile(50),
              longer.getValueAtPercentile(99),
              longer.getValueAtPercentile(99.9),
              longer.getMaxValue());
    }

    private void forget() {
      long now = second() / 60;
      if (now != minute) {
        micros[(int) (now % 2)].reset();
        if (now != minute + 1) {
          micros[(int) (1 - now % 2)].reset();
        }
        minute = now;
      }
    }
  }

  /** The requests completed within one second. */
  private static final class Slot {
    long second = -1;
    int ended;
    int slow;
    int readErrors;
  }

  /** A request in flight. */
  final class Request {
    private final Counter counter;
    private final int bytes;
    private final long begunNanos;
    private boolean over;

    private Request(Counter counter, int bytes) {
      this.counter = counter;
      this.bytes = bytes;
      this.begunNanos = clock.nanoTime();
      pending.add(this);
      inFlight++;
    }

    void ended(boolean failed) {
      over = true;
      inFlight--;
      while (!pending.isEmpty() && pending.getFirst().over) {
        pending.removeFirst();
      }
      long nanos = Math.max(0, clock.nanoTime() - begunNanos);
      counter.count++;
      counter.took(nanos);
      Slot slot = slot();
      slot.ended++;
      slot.slow += nanos > slowNanos ? 1 : 0;
      if (failed) {
        counter.errors++;
        slot.readErrors += counter == reads ? 1 : 0;
      } else {
        counter.bytes += bytes;
      }
    }
  }

  /**
   * Creates a meter.
   *
   * @param slowNanos the disk is slow if half of the requests in ten seconds take longer, or one
   *     takes five times as long; 0 disables the check
   */
  public DiskMeter(Clock clock, long slowNanos) {
    this.clock = clock;
    this.slowNanos = slowNanos == 0 ? Long.MAX_VALUE / STALL_FACTOR : slowNanos;
    for (int i = 0; i < SLOTS; i++) {
      slots[i] = new Slot();
    }
  }

  Request read(int bytes) {
    return new Request(reads, bytes);
  }

  Request write(int bytes) {
    return new Request(writes, bytes);
  }

  Request flush() {
    return new Request(flushes, 0);
  }

  public boolean slow() {
    if (!pending.isEmpty()
        && clock.nanoTime() - pending.getFirst().begunNanos > STALL_FACTOR * slowNanos) {
      return true;
    }
    int ended = 0;
    int slow = 0;
    for (Slot slot : slots) {
      if (recent(slot)) {
        ended += slot.ended;
        slow += slot.slow;
      }
    }
    return ended >= MIN_SAMPLES && slow * 2 > ended;
  }

  /** Reads that failed in the last ten seconds. */
  public int recentReadErrors() {
    int errors = 0;
    for (Slot slot : slots) {
      errors += recent(slot) ? slot.readErrors : 0;
    }
    return errors;
  }

  public long reads() {
    return reads.count;
  }

  public long readBytes() {
    return reads.bytes;
  }

  public long readErrors() {
    return reads.errors;
  }

  public long writes() {
    return writes.count;
  }

  public long writtenBytes() {
    return writes.bytes;
  }

  public long writeErrors() {
    return writes.errors;
  }

  public long flushes() {
    return flushes.count;
  }

  public long flushErrors() {
    return flushes.errors;
  }

  public int inFlight() {
    return inFlight;
  }

  public NodeMetrics.Latency readLatency() {
    return reads.latency();
  }

  public NodeMetrics.Latency writeLatency() {
    return writes.latency();
  }

  public NodeMetrics.Latency flushLatency() {
    return flushes.latency();
  }

  private Slot slot() {
    long second = second();
    Slot slot = slots[(int) (second % SLOTS)];
    if (slot.second != second) {
      slot.second = second;
      slot.ended = 0;
      slot.slow = 0;
      slot.readErrors = 0;
    }
    return slot;
  }

  private boolean recent(Slot slot) {
    return slot.second >= 0 && second() - slot.second < SLOTS;
  }

  private long second() {
    return (clock.nanoTime() & Long.MAX_VALUE) / SLOT_NANOS;
  }
}
