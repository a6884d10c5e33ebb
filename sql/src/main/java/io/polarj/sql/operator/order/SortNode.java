package io.polarj.sql.operator.order;

import io.polarj.sql.context.StatusCounter;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.memory.HeapSize;
import io.polarj.sql.operator.AccessType;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowSource;
import io.polarj.sql.operator.ScanNode;
import io.polarj.sql.spill.RowSorter;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;

/** Sorts its input, stably. With a limit that is not too large, it keeps only that many rows. */
public record SortNode(PlanNode input, RowOrder order, Limits limits) implements PlanNode {
  private static final int HEAP_LIMIT = 10_000;

  private record Numbered(Object[] row, long number) {}

  @Override
  public RowSource open(Execution execution) {
    long limit = limits.limitRows(execution);
    long offset = limits.skippedRows(execution);
    if (limit == 0) {
      return RowSource.EMPTY;
    }
    long kept = limit > Long.MAX_VALUE - offset ? Long.MAX_VALUE : limit + offset;
    execution.count(readsRange(input) ? StatusCounter.SORT_RANGE : StatusCounter.SORT_SCAN);
    RowSorter sorter = new RowSorter(execution.memory(), order);
    try (RowSource source = input.open(execution)) {
      if (kept > HEAP_LIMIT || !addTop((int) kept, source, sorter, execution)) {
        for (Object[] row = source.next(); row != null; row = source.next()) {
          execution.tick();
          sorter.add(row);
        }
      }
    }
    Iterator<Object[]> sorted = sorter.sorted();
    return new RowSource() {
      private long position;

      @Override
      public Object[] next() {
        while (position < kept && sorted.hasNext()) {
          execution.tick();
          execution.count(StatusCounter.SORT_ROWS);
          Object[] row = sorted.next();
          if (position++ >= offset) {
            return row;
          }
        }
        return null;
      }

      @Override
      public void close() {
        sorter.close();
      }
    };
  }

  /** Whether the first table of a plan is read by a condition on an index. */
  private static boolean readsRange(PlanNode node) {
    return node instanceof ScanNode scan
        ? scan.access().type() != AccessType.SCAN
        : !node.inputs().isEmpty() && readsRange(node.inputs().getFirst());
  }

  /**
   * Selects the first {@code kept} rows with a heap, and adds them to the sorter in order. Returns
   * false if the heap ran out of memory before the end of the source.
   */
  private boolean addTop(int kept, RowSource source, RowSorter sorter, Execution execution) {
    Comparator<Numbered> ascending =
        (a, b) -> {
          int c = order.compare(a.row(), b.row());
          return c != 0 ? c : Long.compare(a.number(), b.number());
        };
    PriorityQueue<Numbered> heap = new PriorityQueue<>(ascending.reversed());
    Allocation allocation = execution.memory().allocateBuffer();
    boolean fits = true;
    long number = 0;
    for (Object[] row; fits && (row = source.next()) != null; ) {
      execution.tick();
      if (heap.size() == kept) {
        if (order.compare(row, heap.peek().row()) >= 0) {
          continue;
        }
        allocation.add(-HeapSize.of(heap.poll().row()));
      }
      heap.add(new Numbered(row, number++));
      fits = allocation.tryGrow(HeapSize.of(row));
    }
    allocation.close();
    heap.stream().sorted(ascending).forEach(numbered -> sorter.add(numbered.row()));
    return fits;
  }

  @Override
  public String label() {
    return limits.limit() == null ? "Sort" : "Sort, limit";
  }

  @Override
  public List<PlanNode> inputs() {
    return List.of(input);
  }
}
