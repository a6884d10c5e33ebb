package io.polarj.storage.chunkserver;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * The volumes that have lately written to a disk, through any leader, and how much. Confined to one
 * event loop.
 */
@NullMarked
final class RecentWriters {
  /**
   * The half-life of the byte counts. A volume is forgotten after a whole period without writes.
   */
  private static final long PERIOD_NANOS = 500_000_000L;

  private static final class Writer {
    long bytes;
    boolean active;
  }

  private final Map<Long, Writer> writers = new TreeMap<>();
  private long totalBytes;
  private long periodStartNanos;

  RecentWriters(long nowNanos) {
    periodStartNanos = nowNanos;
  }

  void record(long volume, int bytes) {
    Writer writer = writers.computeIfAbsent(volume, _ -> new Writer());
    writer.bytes += bytes;
    writer.active = true;
    totalBytes += bytes;
  }

  void tick(long nowNanos) {
    if (nowNanos - periodStartNanos < PERIOD_NANOS) {
      return;
    }
    periodStartNanos = nowNanos;
    writers.values().removeIf(writer -> !writer.active);
    totalBytes = 0;
    for (Writer writer : writers.values()) {
      writer.active = false;
      writer.bytes /= 2;
      totalBytes += writer.bytes;
    }
  }

  /** The volumes that have written at least the average. Empty unless several have written. */
  List<Long> heavy() {
    return writers.entrySet().stream()
        .filter(each -> writers.size() > 1 && each.getValue().bytes * writers.size() >= totalBytes)
        .map(Map.Entry::getKey)
        .toList();
  }
}
