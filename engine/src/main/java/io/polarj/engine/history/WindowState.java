package io.polarj.engine.history;

import io.polarj.engine.api.Flashback.Limits;
import io.polarj.engine.error.EngineException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The stored limits and start of the window. Moving the start does not change the row's size, so it
 * needs no free space. Immutable. Stored big-endian:
 *
 * <pre>
 * u8 version (1), u64 window in microseconds, u64 size limit, u64 generation, u64 oldest time,
 * {u64 first time, u64 last time}...
 * </pre>
 *
 * @param generation rises whenever all history is discarded
 * @param repeated the times that have occurred twice, ascending and disjoint. From format level
 *     0.6, only a step that is too small to begin a clock period causes that.
 */
@NullMarked
record WindowState(Limits limits, long generation, long oldestMicros, List<TimeRange> repeated) {
  static final WindowState INITIAL = new WindowState(Limits.OFF, 0, 0, List.of());

  private static final byte VERSION = 1;
  private static final int MAX_REPEATED = 16;

  WindowState withLimits(Limits changed) {
    return new WindowState(changed, generation, oldestMicros, repeated);
  }

  WindowState nextGeneration(long startMicros) {
    return new WindowState(limits, generation + 1, startMicros, List.of());
  }

  WindowState withOldest(long micros) {
    List<TimeRange> kept = repeated.stream().filter(range -> range.last() >= micros).toList();
    return new WindowState(limits, generation, micros, kept);
  }

  /** No earlier range may end after the new one. */
  WindowState withRepeated(TimeRange range) {
    List<TimeRange> ranges = new ArrayList<>(repeated);
    TimeRange added = range;
    while (!ranges.isEmpty() && ranges.getLast().last() + 1 >= added.first()) {
      added = added.span(ranges.removeLast());
    }
    ranges.add(added);
    if (ranges.size() > MAX_REPEATED) {
      ranges.addFirst(ranges.removeFirst().span(ranges.removeFirst()));
    }
    return new WindowState(limits, generation, oldestMicros, ranges);
  }

  Optional<TimeRange> repeatedAt(long micros) {
    for (TimeRange range : repeated) {
      if (range.contains(micros)) {
        return Optional.of(range);
      }
    }
    return Optional.empty();
  }

  byte[] encode() {
    ByteBuffer out = ByteBuffer.allocate(1 + Long.BYTES * (4 + 2 * repeated.size()));
    out.put(VERSION).putLong(Micros.of(limits.window())).putLong(limits.maxBytes());
    out.putLong(generation).putLong(oldestMicros);
    repeated.forEach(range -> out.putLong(range.first()).putLong(range.last()));
    return out.array();
  }

  static WindowState decode(ByteBuffer in) {
    byte version = in.get();
    if (version != VERSION) {
      throw new EngineException.Corruption(
          "the flashback window has format " + version + "; run the release that wrote it");
    }
    Limits limits = new Limits(Duration.of(in.getLong(), ChronoUnit.MICROS), in.getLong());
    long generation = in.getLong();
    long oldestMicros = in.getLong();
    List<TimeRange> repeated = new ArrayList<>();
    while (in.hasRemaining()) {
      repeated.add(new TimeRange(in.getLong(), in.getLong()));
    }
    return new WindowState(limits, generation, oldestMicros, repeated);
  }
}
