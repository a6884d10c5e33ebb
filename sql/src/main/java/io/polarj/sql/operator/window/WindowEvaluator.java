package io.polarj.sql.operator.window;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.aggregate.Accumulator;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.order.RowOrder;
import java.util.Locale;

/** Computes one window function for the rows of one partition, which are visited in order. */
final class WindowEvaluator {
  private final WindowNode.Call call;
  private final WindowPartition rows;
  private final Execution execution;
  private final FrameEdge start;
  private final FrameEdge end;
  private long denseRank;

  /** Holds the rows from {@code first} up to, but excluding, {@code next}. */
  private Accumulator accumulator;

  private int first;
  private int next;
  private Object aggregated;

  WindowEvaluator(WindowNode.Call call, RowOrder order, WindowPartition rows, Execution execution) {
    this.call = call;
    this.rows = rows;
    this.execution = execution;
    this.start = new FrameEdge(call.frame(), false, order, rows);
    this.end = new FrameEdge(call.frame(), true, order, rows);
  }

  Object valueAt(int row) {
    return switch (call.function()) {
      case "ROW_NUMBER" -> row + 1L;
      case "RANK" -> start.ofPeers(row) + 1L;
      case "DENSE_RANK" -> start.ofPeers(row) == row ? ++denseRank : denseRank;
      case "PERCENT_RANK" -> (double) start.ofPeers(row) / Math.max(1, rows.size() - 1);
      case "CUME_DIST" -> (double) end.ofPeers(row) / rows.size();
      case "NTILE" -> tile(row, count(row, 0, 1));
      case "LAG" -> shifted(row, -1);
      case "LEAD" -> shifted(row, 1);
      case "FIRST_VALUE" -> inFrame(row, start.ofFrame(row));
      case "LAST_VALUE" -> inFrame(row, end.ofFrame(row) - 1L);
      case "NTH_VALUE" -> inFrame(row, start.ofFrame(row) + count(row, 1, 1) - 1);
      default -> aggregate(start.ofFrame(row), end.ofFrame(row));
    };
  }

  private Object argument(long row, int index) {
    return rows.get((int) row)[call.arguments().get(index)];
  }

  private long count(int row, int index, int minimum) {
    if (!(argument(row, index) instanceof Long count) || count < minimum) {
      throw SqlError.WRONG_ARGUMENTS.with(call.function().toLowerCase(Locale.ROOT));
    }
    return Math.min(count, Integer.MAX_VALUE);
  }

  /** The first tiles take one more row each if the rows do not divide evenly. */
  private long tile(int row, long tiles) {
    long size = rows.size() / tiles;
    long larger = rows.size() % tiles;
    return 1 + (row < larger * (size + 1) ? row / (size + 1) : (row - larger) / size);
  }

  private Object shifted(int row, int direction) {
    long target = row + direction * (call.arguments().size() > 1 ? count(row, 1, 0) : 1);
    if (target >= 0 && rows.has(target)) {
      return argument(target, 0);
    }
    return call.arguments().size() > 2 ? argument(row, 2) : null;
  }

  private Object inFrame(int row, long target) {
    return target >= start.ofFrame(row) && target < end.ofFrame(row) ? argument(target, 0) : null;
  }

  /** Slides the accumulator to the frame, and starts over if it cannot remove a row. */
  private Object aggregate(int from, int to) {
    if (accumulator != null && from == first && to == next) {
      return aggregated;
    }
    while (first < Math.min(from, next)
        && accumulator.remove(new Object[] {argument(first, 0)}, execution)) {
      first++;
    }
    if (accumulator == null || first != from || next > to) {
      release();
      accumulator = call.accumulator().get();
      first = from;
      next = from;
    }
    for (; next < to; next++) {
      execution.tick();
      accumulator.add(new Object[] {argument(next, 0)}, execution);
    }
    aggregated = accumulator.result(execution);
    return aggregated;
  }

  void release() {
    if (accumulator != null) {
      accumulator.release();
    }
  }
}
