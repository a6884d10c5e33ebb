package io.polarj.engine.alter;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map.Entry;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Merges sorted runs on all of a build's threads. In each wave, the workers read the next records
 * of all runs and merge them by key range, while the statement's thread writes those of the
 * previous wave. Used once.
 */
@NullMarked
final class RunMerge {
  private static final Comparator<Entry<byte[], byte[]>> BY_KEY =
      Entry.comparingByKey(Arrays::compareUnsigned);

  /** How much of each run is merged at a time. */
  private static final int BUFFER_BYTES = 256 << 10;

  private static final int RECORD_OVERHEAD_BYTES = 64;

  private final List<Run> runs;
  private final BuildThreads threads;
  private final BuildProgress progress;

  /** A worker opens each run, which may take long. */
  RunMerge(
      List<Supplier<Iterator<Entry<byte[], byte[]>>>> sorted,
      BuildThreads threads,
      BuildProgress progress) {
    this.runs = sorted.stream().map(Run::new).toList();
    this.threads = threads;
    this.progress = progress;
  }

  /**
   * Passes on the records in order, each as one step of progress. Returns false if it has stopped
   * before their end, after at least {@code maxRecords}.
   */
  boolean drain(long maxRecords, BiConsumer<byte[], byte[]> sink) {
    List<Entry<byte[], byte[]>> merged = List.of();
    long passed = 0;
    do {
      List<Entry<byte[], byte[]>> ready = merged;
      threads.forEach(runs, Run::fill, () -> pass(ready, sink));
      passed += ready.size();
      merged = takeLowest();
    } while (!merged.isEmpty() && passed < maxRecords);
    return merged.isEmpty();
  }

  private void pass(List<Entry<byte[], byte[]>> records, BiConsumer<byte[], byte[]> sink) {
    for (Entry<byte[], byte[]> record : records) {
      sink.accept(record.getKey(), record.getValue());
      progress.step();
    }
  }

  /** Merges the buffered records that precede all unread ones. */
  private List<Entry<byte[], byte[]>> takeLowest() {
    Entry<byte[], byte[]> limit =
        runs.stream()
            .filter(run -> !run.ended)
            .map(run -> run.buffer.getLast())
            .min(BY_KEY)
            .orElse(null);
    List<Entry<byte[], byte[]>> longest =
        runs.stream()
            .map(run -> run.buffer.subList(0, countUpTo(run.buffer, limit)))
            .max(Comparator.comparingInt(List::size))
            .orElse(List.of());
    int parts = Math.min(threads.count(), runs.size());
    List<Entry<byte[], byte[]>> bounds = new ArrayList<>();
    for (int i = 1; i < parts && !longest.isEmpty(); i++) {
      bounds.add(longest.get(i * longest.size() / parts));
    }
    List<List<Entry<byte[], byte[]>>> ranges = new ArrayList<>();
    bounds.forEach(bound -> ranges.add(takeUpTo(bound)));
    ranges.add(takeUpTo(limit));
    threads.forEach(ranges, range -> range.sort(BY_KEY));
    List<Entry<byte[], byte[]>> merged = new ArrayList<>();
    ranges.forEach(merged::addAll);
    return merged;
  }

  private List<Entry<byte[], byte[]>> takeUpTo(@Nullable Entry<byte[], byte[]> limit) {
    List<Entry<byte[], byte[]>> taken = new ArrayList<>();
    for (Run run : runs) {
      List<Entry<byte[], byte[]>> lowest = run.buffer.subList(0, countUpTo(run.buffer, limit));
      taken.addAll(lowest);
      lowest.clear();
    }
    return taken;
  }

  /** A null limit is above all keys. */
  private static int countUpTo(
      List<Entry<byte[], byte[]>> sorted, @Nullable Entry<byte[], byte[]> limit) {
    return limit == null
        ? sorted.size()
        : ~Collections.binarySearch(sorted, limit, (a, b) -> BY_KEY.compare(a, b) <= 0 ? -1 : 1);
  }

  private static final class Run {
    final Supplier<Iterator<Entry<byte[], byte[]>>> source;
    final List<Entry<byte[], byte[]>> buffer = new ArrayList<>();
    @Nullable Iterator<Entry<byte[], byte[]>> unread;
    boolean ended;

    Run(Supplier<Iterator<Entry<byte[], byte[]>>> source) {
      this.source = source;
    }

    void fill() {
      if (unread == null) {
        unread = source.get();
      }
      long bytes = buffer.stream().mapToLong(Run::size).sum();
      while (bytes < BUFFER_BYTES && unread.hasNext()) {
        buffer.add(unread.next());
        bytes += size(buffer.getLast());
      }
      ended = !unread.hasNext();
    }

    private static long size(Entry<byte[], byte[]> record) {
      return (long) RECORD_OVERHEAD_BYTES + record.getKey().length + record.getValue().length;
    }
  }
}
