package io.polarj.engine.alter;

import io.polarj.engine.table.BuildTarget;
import io.polarj.platform.spill.ExternalSorter;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/** Collects records for several trees and returns them by tree and key. Not thread-safe. */
final class SortedRecords implements AutoCloseable {
  private final List<ExternalSorter> sorters;
  private final BuildProgress progress;

  SortedRecords(int trees, SortSpace space, BuildProgress progress) {
    this.sorters = Stream.generate(() -> space.newSorter(trees, progress)).limit(trees).toList();
    this.progress = progress;
  }

  void add(int tree, byte[] key, byte[] value) {
    sorters.get(tree).add(key, value);
  }

  long count() {
    return sorters.stream().mapToLong(ExternalSorter::count).sum();
  }

  /** Passes on the records of one tree and releases their space. Each is one step of progress. */
  void drain(int tree, BuildTarget.Sink sink) {
    try (ExternalSorter sorter = sorters.get(tree)) {
      for (Iterator<ExternalSorter.Entry> sorted = sorter.sorted(); sorted.hasNext(); ) {
        ExternalSorter.Entry entry = sorted.next();
        sink.accept(tree, entry.key(), entry.value());
        progress.step();
      }
    }
  }

  @Override
  public void close() {
    sorters.forEach(ExternalSorter::close);
  }
}
