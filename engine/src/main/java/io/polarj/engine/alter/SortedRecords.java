package io.polarj.engine.alter;

import io.polarj.engine.table.BuildTarget;
import io.polarj.platform.spill.ExternalSorter;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Collects records for several trees from several threads, and returns them by tree and key. Each
 * thread sorts on its own.
 */
final class SortedRecords implements AutoCloseable {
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

  long count(int tree) {
    return all.stream().mapToLong(sorters -> sorters.get(tree).count()).sum();
  }

  long count() {
    return all.stream().flatMap(List::stream).mapToLong(ExternalSorter::count).sum();
  }

  /** Passes on the records of one tree and releases their space. Each is one step of progress. */
  void drain(int tree, BuildTarget.Sink sink) {
    List<ExternalSorter> sorters = all.stream().map(each -> each.get(tree)).toList();
    new RunMerge(sorters.stream().map(SortedRecords::sorted).toList(), threads, progress)
        .drain(Long.MAX_VALUE, Long.MAX_VALUE, (key, value) -> sink.accept(tree, key, value));
    sorters.forEach(ExternalSorter::close);
  }

  private static Supplier<Iterator<RunMerge.Entry>> sorted(ExternalSorter sorter) {
    return () -> {
      Iterator<ExternalSorter.Entry> entries = sorter.sorted();
      return new Iterator<>() {
        @Override
        public boolean hasNext() {
          return entries.hasNext();
        }

        @Override
        public RunMerge.Entry next() {
          ExternalSorter.Entry entry = entries.next();
          return new RunMerge.Entry(entry.key(), entry.value(), null);
        }
      };
    };
  }

  @Override
  public void close() {
    all.forEach(sorters -> sorters.forEach(ExternalSorter::close));
  }
}
