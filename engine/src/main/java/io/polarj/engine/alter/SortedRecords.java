package io.polarj.engine.alter;

import io.polarj.engine.table.BuildTarget;
import io.polarj.platform.spill.ExternalSorter;
import io.polarj.platform.spill.ExternalSorter.Entry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Collects records for several trees from several threads, and returns them by tree and key. Each
 * thread sorts on its own.
 */
final class SortedRecords implements AutoCloseable {
  private static final Comparator<Entry> BY_KEY =
      (a, b) -> Arrays.compareUnsigned(a.key(), b.key());

  /** How much of each thread's sorted records is merged at a time. */
  private static final int MERGE_BYTES = 256 << 10;

  private static final int ENTRY_OVERHEAD_BYTES = 64;

  private final int trees;
  private final SortSpace space;
  private final BuildThreads threads;
  private final BuildProgress progress;

  /** Each has one sorter per tree. */
  private final List<List<ExternalSorter>> all = new CopyOnWriteArrayList<>();

  private final Deque<List<ExternalSorter>> idle = new ConcurrentLinkedDeque<>();

  SortedRecords(int trees, SortSpace space, BuildThreads threads, BuildProgress progress) {
    this.trees = trees;
    this.space = space;
    this.threads = threads;
    this.progress = progress;
  }

  /** Lends the producer a sink. Each of the build's threads may call it at the same time. */
  void collect(Consumer<BuildTarget.Sink> producer) {
    List<ExternalSorter> sorters = borrow();
    try {
      producer.accept((tree, key, value) -> sorters.get(tree).add(key, value));
    } finally {
      idle.push(sorters);
    }
  }

  private List<ExternalSorter> borrow() {
    List<ExternalSorter> sorters = idle.poll();
    if (sorters == null) {
      int sharers = trees * threads.count();
      sorters = Stream.generate(() -> space.newSorter(sharers, progress)).limit(trees).toList();
      all.add(sorters);
    }
    return sorters;
  }

  long count() {
    return all.stream().flatMap(List::stream).mapToLong(ExternalSorter::count).sum();
  }

  /**
   * Passes on the records of one tree and releases their space. Each is one step of progress. The
   * sink runs on this thread, while the workers prepare the next records.
   */
  void drain(int tree, BuildTarget.Sink sink) {
    List<Run> runs = all.stream().map(sorters -> new Run(sorters.get(tree))).toList();
    List<Entry> merged = List.of();
    do {
      List<Entry> ready = merged;
      threads.forEach(runs, Run::fill, () -> pass(tree, ready, sink));
      merged = takeLowest(runs);
    } while (!merged.isEmpty());
    runs.forEach(run -> run.sorter.close());
  }

  private void pass(int tree, List<Entry> entries, BuildTarget.Sink sink) {
    for (Entry entry : entries) {
      sink.accept(tree, entry.key(), entry.value());
      progress.step();
    }
  }

  /** Merges the buffered records that precede all unread ones. Workers share the key range. */
  private List<Entry> takeLowest(List<Run> runs) {
    Entry limit =
        runs.stream()
            .filter(run -> run.unread.hasNext())
            .map(run -> run.buffer.getLast())
            .min(BY_KEY)
            .orElse(null);
    List<Entry> longest =
        runs.stream()
            .map(run -> run.buffer)
            .max(Comparator.comparingInt(List::size))
            .orElse(List.of());
    List<Entry> bounds = new ArrayList<>();
    int span = countUpTo(longest, limit);
    for (int i = 1; i < runs.size() && span > 0; i++) {
      bounds.add(longest.get(i * span / runs.size()));
    }
    bounds.add(limit);
    List<List<Entry>> ranges = bounds.stream().map(bound -> takeUpTo(runs, bound)).toList();
    threads.forEach(ranges, range -> range.sort(BY_KEY));
    List<Entry> merged = new ArrayList<>();
    ranges.forEach(merged::addAll);
    return merged;
  }

  private static List<Entry> takeUpTo(List<Run> runs, Entry limit) {
    List<Entry> taken = new ArrayList<>();
    for (Run run : runs) {
      List<Entry> lowest = run.buffer.subList(0, countUpTo(run.buffer, limit));
      taken.addAll(lowest);
      lowest.clear();
    }
    return taken;
  }

  /** A null limit is above all keys. */
  private static int countUpTo(List<Entry> sorted, Entry limit) {
    return limit == null
        ? sorted.size()
        : ~Collections.binarySearch(sorted, limit, (a, b) -> BY_KEY.compare(a, b) <= 0 ? -1 : 1);
  }

  /** The sorted records of one thread. */
  private static final class Run {
    final ExternalSorter sorter;
    final List<Entry> buffer = new ArrayList<>();
    Iterator<Entry> unread;

    Run(ExternalSorter sorter) {
      this.sorter = sorter;
    }

    void fill() {
      if (unread == null) {
        unread = sorter.sorted();
      }
      long bytes = buffer.stream().mapToLong(Run::size).sum();
      while (bytes < MERGE_BYTES && unread.hasNext()) {
        buffer.add(unread.next());
        bytes += size(buffer.getLast());
      }
    }

    private static long size(Entry entry) {
      return (long) ENTRY_OVERHEAD_BYTES + entry.key().length + entry.value().length;
    }
  }

  @Override
  public void close() {
    all.forEach(sorters -> sorters.forEach(ExternalSorter::close));
  }
}
