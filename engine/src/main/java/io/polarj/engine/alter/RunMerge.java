package io.polarj.engine.alter;

import io.polarj.engine.btree.BTree;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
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
  /** A record. With a {@code tree}, {@code start} is only a part of the value stored there. */
  record Entry(byte[] key, byte[] start, @Nullable BTree tree) {
    byte[] value() {
      return tree == null ? start : tree.get(key);
    }
  }

  private static final Comparator<Entry> BY_KEY = (a, b) -> Arrays.compareUnsigned(a.key, b.key);

  /** How much of each run is merged at a time. */
  private static final int BUFFER_BYTES = 256 << 10;

  private static final int RECORD_OVERHEAD_BYTES = 64;

  private final List<Run> runs;
  private final BuildThreads threads;
  private final BuildProgress progress;
  private long passedRecords;
  private long passedBytes;

  /** A worker opens each run, which may take long. */
  RunMerge(List<Supplier<Iterator<Entry>>> sorted, BuildThreads threads, BuildProgress progress) {
    this.runs = sorted.stream().map(Run::new).toList();
    this.threads = threads;
    this.progress = progress;
  }

  /**
   * Passes on the records in order, each as one step of progress. Returns false if it has stopped
   * before their end, after at least so many records and bytes.
   */
  boolean drain(long minRecords, long minBytes, BiConsumer<byte[], byte[]> sink) {
    List<Entry> merged = List.of();
    do {
      List<Entry> ready = merged;
      threads.forEach(runs, Run::fill, () -> pass(ready, sink));
      merged = takeLowest();
    } while (!merged.isEmpty() && (passedRecords < minRecords || passedBytes < minBytes));
    return merged.isEmpty();
  }

  long passedRecords() {
    return passedRecords;
  }

  private void pass(List<Entry> records, BiConsumer<byte[], byte[]> sink) {
    for (Entry record : records) {
      byte[] value = record.value();
      sink.accept(record.key, value);
      passedRecords++;
      passedBytes += (long) RECORD_OVERHEAD_BYTES + record.key.length + value.length;
      progress.step();
    }
  }

  /** Merges the buffered records that precede all unread ones. */
  private List<Entry> takeLowest() {
    Entry limit =
        runs.stream()
            .filter(run -> !run.ended)
            .map(run -> run.buffer.getLast())
            .min(BY_KEY)
            .orElse(null);
    List<Entry> longest =
        runs.stream()
            .map(run -> run.buffer.subList(0, countUpTo(run.buffer, limit)))
            .max(Comparator.comparingInt(List::size))
            .orElse(List.of());
    int parts = Math.min(threads.count(), runs.size());
    List<Entry> bounds = new ArrayList<>();
    for (int i = 1; i < parts && !longest.isEmpty(); i++) {
      bounds.add(longest.get(i * longest.size() / parts));
    }
    List<List<Entry>> ranges = new ArrayList<>();
    bounds.forEach(bound -> ranges.add(takeUpTo(bound)));
    ranges.add(takeUpTo(limit));
    threads.forEach(ranges, range -> range.sort(BY_KEY));
    List<Entry> merged = new ArrayList<>();
    ranges.forEach(merged::addAll);
    return merged;
  }

  private List<Entry> takeUpTo(@Nullable Entry limit) {
    List<Entry> taken = new ArrayList<>();
    for (Run run : runs) {
      List<Entry> lowest = run.buffer.subList(0, countUpTo(run.buffer, limit));
      taken.addAll(lowest);
      lowest.clear();
    }
    return taken;
  }

  /** A null limit is above all keys. */
  private static int countUpTo(List<Entry> sorted, @Nullable Entry limit) {
    return limit == null
        ? sorted.size()
        : ~Collections.binarySearch(sorted, limit, (a, b) -> BY_KEY.compare(a, b) <= 0 ? -1 : 1);
  }

  private static final class Run {
    final Supplier<Iterator<Entry>> source;
    final List<Entry> buffer = new ArrayList<>();
    @Nullable Iterator<Entry> unread;
    boolean ended;

    Run(Supplier<Iterator<Entry>> source) {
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

    private static long size(Entry record) {
      return (long) RECORD_OVERHEAD_BYTES + record.key.length + record.start.length;
    }
  }
}
