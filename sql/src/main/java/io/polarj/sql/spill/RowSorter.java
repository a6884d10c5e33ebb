package io.polarj.sql.spill;

import io.polarj.platform.spill.SortedRuns;
import io.polarj.platform.spill.SpillFile;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.memory.HeapSize;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;

/** A stable sort of rows that writes a sorted run whenever its memory runs out. */
public final class RowSorter implements AutoCloseable, StatementMemory.Resource {
  /** Enough to merge eight runs of small rows at once. */
  private static final long MIN_MERGE_BYTES = 9L * SpillFile.BUFFER_BYTES;

  /** The memory that describes one run. */
  private static final int RUN_BYTES = 32;

  /** Fewer rows stay in the CPU's cache, where comparing them is cheap. */
  private static final int MIN_ROWS_FOR_PREFIXES = 1024;

  private static final int MIN_ROWS_FOR_CHEAP_PREFIXES = 32;

  /** Rows that tie are scattered in memory, so their prefixes pay off sooner. */
  private static final int MIN_TIES_FOR_PREFIXES = 24;

  /** Each round of prefixes keeps two arrays while its ties are sorted. */
  private static final int MAX_DEPTH = 3;

  /** KILL is checked after the comparisons of this many rows, or bytes of long rows. */
  private static final long ROWS_PER_CHECK = 4096;

  private static final long BYTES_PER_CHECK = 4 << 20;

  private final StatementMemory memory;
  private final Comparator<Object[]> order;
  private final Allocation allocation;
  private List<Object[]> rows = new ArrayList<>();
  private SortedRuns<Object[]> runs;
  private long bufferedBytes;
  private long runCount;
  private long ticksPerCheck = ROWS_PER_CHECK;
  private long ticks;

  public RowSorter(StatementMemory memory, Comparator<Object[]> order) {
    this.memory = memory;
    this.order = order;
    this.allocation = memory.allocateBuffer();
  }

  public void add(Object[] row) {
    rows.add(row);
    long bytes = HeapSize.of(row);
    bufferedBytes += bytes;
    if (bytes * ticksPerCheck > BYTES_PER_CHECK) {
      ticksPerCheck = BYTES_PER_CHECK / bytes;
    }
    // With very little memory, ever longer runs keep the list of runs from filling the heap.
    if (!allocation.tryGrow(bytes) && bufferedBytes >= runCount * RUN_BYTES) {
      writeRun();
    }
  }

  /** Ends the input and returns the rows in order. Call it once. */
  public Iterator<Object[]> sorted() {
    if (runs == null) {
      return sortInMemory();
    }
    if (!rows.isEmpty()) {
      writeRun();
    }
    long bytes = runs.mergeBytes();
    while (bytes > MIN_MERGE_BYTES && !allocation.tryGrow(bytes)) {
      bytes = Math.max(MIN_MERGE_BYTES, bytes / 2);
    }
    Iterator<Object[]> merged = runs.merge(bytes);
    memory.countMerge();
    allocation.close();
    allocation.add(runs.mergeBytes());
    return merged;
  }

  private Iterator<Object[]> sortInMemory() {
    if (rows.size() >= MIN_ROWS_FOR_CHEAP_PREFIXES && order instanceof PrefixOrder prefixed) {
      sortByPrefixes(rows, prefixed, 1);
    } else {
      sortByComparing(rows, order);
    }
    return rows.iterator();
  }

  /** Sorts integers that hold a row's prefix and position, and then the rows that tie. */
  private void sortByPrefixes(List<Object[]> part, PrefixOrder prefixed, int depth) {
    int positionBits = Integer.SIZE - Integer.numberOfLeadingZeros(part.size());
    Object[][] unsorted = part.toArray(Object[][]::new);
    int bits = Long.SIZE - 1 - positionBits;
    PrefixOrder.Prefixes prefixes =
        rows.size() < MIN_ROWS_FOR_PREFIXES
            ? prefixed.cheapPrefixes(Arrays.asList(unsorted), bits)
            : prefixed.prefixes(Arrays.asList(unsorted), bits);
    long[] keys = prefixes.numbers();
    Arrays.setAll(keys, i -> (keys[i] << positionBits) | i);
    memory.checkInterrupted();
    Arrays.sort(keys);
    for (int i = 0; i < keys.length; i++) {
      part.set(i, unsorted[(int) (keys[i] & ((1L << positionBits) - 1))]);
    }
    PrefixOrder ties = prefixes.ties();
    for (int start = 0, end = 1; ties != null && start < keys.length; end++) {
      if (end == keys.length || keys[end] >>> positionBits != keys[start] >>> positionBits) {
        if (end - start >= MIN_TIES_FOR_PREFIXES && ties != prefixed && depth < MAX_DEPTH) {
          sortByPrefixes(part.subList(start, end), ties, depth + 1);
        } else if (end - start > 1) {
          sortByComparing(part.subList(start, end), ties);
        }
        start = end;
      }
    }
  }

  private void sortByComparing(List<Object[]> part, Comparator<Object[]> comparator) {
    part.sort((a, b) -> {
      tick();
      return comparator.compare(a, b);
    });
  }

  private void writeRun() {
    if (runs == null) {
      runs =
          new SortedRuns<>(
              memory.beginSpill(this), new ValueFormat<>(Object[].class), order, this::tick);
    }
    runs.addRun(sortInMemory());
    runCount++;
    bufferedBytes = 0;
    rows = new ArrayList<>();
    allocation.close();
  }

  private void tick() {
    if (++ticks >= ticksPerCheck) {
      ticks = 0;
      memory.checkInterrupted();
    }
  }

  @Override
  public void close() {
    rows = List.of();
    allocation.close();
    if (runs != null) {
      memory.unregister(this);
      SortedRuns<Object[]> open = runs;
      runs = null;
      open.close();
    }
  }
}
