package io.polarj.platform.spill;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;

/**
 * The disk half of an external merge sort: sorted runs in one temporary file, and their merge. The
 * merge is stable: of equal records, those of the earlier run come first. One thread at a time.
 */
public final class SortedRuns<T> implements AutoCloseable {
  private static final int MAX_FAN_IN = 256;

  private record Run(long from, long to) {}

  private final SpillSpace space;
  private final RecordFormat<T> format;
  private final Comparator<? super T> order;
  private final Runnable checkCancelled;
  private SpillFile file;
  private List<Run> runs = new ArrayList<>();
  private long largestRecordBytes;

  /** {@code checkCancelled} runs for each record written, and throws to abort the sort. */
  public SortedRuns(
      SpillSpace space,
      RecordFormat<T> format,
      Comparator<? super T> order,
      Runnable checkCancelled) {
    this.space = space;
    this.format = format;
    this.order = order;
    this.checkCancelled = checkCancelled;
    this.file = space.newFile();
  }

  public void addRun(Iterator<T> sorted) {
    runs.add(write(sorted, file));
  }

  /**
   * Returns all records in order. If {@code memoryBytes} cannot hold a buffer and a record for each
   * run, intermediate passes reduce the number of runs first; they need twice the disk space.
   */
  public Iterator<T> merge(long memoryBytes) {
    int fanIn = Math.clamp(memoryBytes / bytesPerRun(), 2, MAX_FAN_IN);
    while (runs.size() > fanIn) {
      mergePass(fanIn);
    }
    return merged(runs);
  }

  /** The memory that a merge of the present runs needs. */
  public long mergeBytes() {
    return Math.min(runs.size(), MAX_FAN_IN) * bytesPerRun();
  }

  private long bytesPerRun() {
    return SpillFile.BUFFER_BYTES + 2 * largestRecordBytes;
  }

  private void mergePass(int fanIn) {
    SpillFile target = space.newFile();
    List<Run> longer = new ArrayList<>();
    try {
      for (int from = 0; from < runs.size(); from += fanIn) {
        longer.add(write(merged(runs.subList(from, Math.min(runs.size(), from + fanIn))), target));
      }
      file.close();
    } catch (RuntimeException | Error e) {
      target.close();
      throw e;
    }
    file = target;
    runs = longer;
  }

  private Run write(Iterator<T> sorted, SpillFile target) {
    long from = target.size();
    while (sorted.hasNext()) {
      checkCancelled.run();
      long start = target.size();
      format.write(sorted.next(), target);
      largestRecordBytes = Math.max(largestRecordBytes, target.size() - start);
    }
    return new Run(from, target.size());
  }

  private Iterator<T> merged(List<Run> inputs) {
    List<SpillReader> readers = inputs.stream().map(r -> file.reader(r.from(), r.to())).toList();
    return new RunMerge<>(readers, format, order);
  }

  @Override
  public void close() {
    file.close();
  }
}
