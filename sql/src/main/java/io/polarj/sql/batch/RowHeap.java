package io.polarj.sql.batch;

import java.util.Arrays;
import java.util.function.IntBinaryOperator;
import org.jspecify.annotations.NullMarked;

/** Selects the lowest rows with a heap whose top is the highest of them. */
@NullMarked
final class RowHeap {
  private static final int CHECK_MASK = 0xfff;

  private final int[] rows;
  private final IntBinaryOperator order;

  private RowHeap(int count, IntBinaryOperator order) {
    this.rows = new int[count];
    this.order = order;
  }

  /** The lowest {@code count} of the rows from 0 to {@code size}, in order. */
  static int[] lowest(int size, int count, IntBinaryOperator order, Runnable checkInterrupted) {
    RowHeap heap = new RowHeap(Math.min(size, count), order);
    int[] rows = heap.rows;
    // Starting at the better end spares the heap most changes if the rows are almost sorted.
    boolean backward = size > 1 && order.applyAsInt(size - 1, 0) < 0;
    Arrays.setAll(rows, i -> backward ? size - 1 - i : i);
    for (int at = rows.length / 2 - 1; at >= 0; at--) {
      heap.siftDown(at, rows.length);
      if ((at & CHECK_MASK) == CHECK_MASK) {
        checkInterrupted.run();
      }
    }
    for (int i = rows.length; i < size; i++) {
      int row = backward ? size - 1 - i : i;
      if (order.applyAsInt(row, rows[0]) < 0) {
        rows[0] = row;
        heap.siftDown(0, rows.length);
      }
      if ((i & CHECK_MASK) == 0) {
        checkInterrupted.run();
      }
    }
    for (int end = rows.length - 1; end > 0; end--) {
      heap.swap(0, end);
      heap.siftDown(0, end);
      if ((end & CHECK_MASK) == 0) {
        checkInterrupted.run();
      }
    }
    return rows;
  }

  private void siftDown(int from, int end) {
    for (int at = from; at < end / 2; ) {
      int child = 2 * at + 1;
      if (child + 1 < end && order.applyAsInt(rows[child + 1], rows[child]) > 0) {
        child++;
      }
      if (order.applyAsInt(rows[child], rows[at]) < 0) {
        return;
      }
      swap(at, child);
      at = child;
    }
  }

  private void swap(int a, int b) {
    int row = rows[a];
    rows[a] = rows[b];
    rows[b] = row;
  }
}
