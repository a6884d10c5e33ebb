package io.polarj.sql.operator.join;

import io.polarj.sql.context.StatusCounter;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.ParallelScan;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowSource;
import io.polarj.sql.operator.Stage;
import io.polarj.sql.operator.StagedNode;
import io.polarj.sql.operator.order.ValueOrder;
import io.polarj.sql.spill.HashKey;
import io.polarj.sql.spill.RowMultimap;
import java.util.List;

/**
 * A hash join that builds on the right input and probes with the left. Both inputs have the join's
 * full width, and {@code right} gives the positions that the right side fills. Without keys, it is
 * a nested loop over the buffered right rows. {@code condition}, if not null, applies to the joined
 * row. The order of the left rows is preserved, even if the hash table spills.
 */
public record HashJoinNode(
    PlanNode left,
    PlanNode right,
    Expr[] leftKeys,
    Expr[] rightKeys,
    ValueOrder[] orders,
    Segments segments,
    Expr condition,
    JoinKind kind,
    double estimatedRows)
    implements StagedNode {
  @Override
  public RowSource open(Execution execution) {
    RowSource parallel = ParallelScan.tryOpen(this, execution, ParallelScan::buffer);
    if (parallel != null) {
      return parallel;
    }
    HashTable table = new HashTable();
    return new Join(left.open(execution), table, execution, table::release);
  }

  @Override
  public PlanNode input() {
    return left;
  }

  /** The probe side as a stage. Workers can share its hash table if that stays in memory. */
  @Override
  public Stage newStage() {
    return new HashTable();
  }

  /** Returns null if any key part is NULL, because such a row matches no other. */
  private static Object key(
      Object[] row, Expr[] expressions, ValueOrder[] orders, Execution execution) {
    if (expressions.length == 1) {
      return orders[0].key(expressions[0].eval(row, execution));
    }
    Object[] parts = new Object[expressions.length];
    for (int i = 0; i < parts.length; i++) {
      Object value = expressions[i].eval(row, execution);
      if (value == null) {
        return null;
      }
      parts[i] = orders[i].key(value);
    }
    return new HashKey(parts);
  }

  @Override
  public String label() {
    String method = leftKeys.length > 0 ? "hash join" : "nested loop join";
    return switch (kind) {
      case INNER -> "Inner " + method;
      case LEFT -> "Left " + method;
      case ANTI -> leftKeys.length > 0 ? "Hash antijoin" : kind.nestedLoopLabel();
    };
  }

  @Override
  public List<PlanNode> inputs() {
    return List.of(left, right);
  }

  private final class HashTable implements Stage {
    private RowMultimap rows;

    /** Built for the first left row, on the session's thread. */
    RowMultimap rows(Execution execution) {
      if (rows == null) {
        rows = build(execution);
      }
      return rows;
    }

    @Override
    public RowSource over(RowSource leftRows, Execution execution) {
      return new Join(leftRows, this, execution, () -> {});
    }

    @Override
    public boolean shareable() {
      return rows != null && rows.inMemory();
    }

    @Override
    public void release() {
      if (rows != null) {
        rows.close();
      }
    }
  }

  private RowMultimap build(Execution execution) {
    execution.count(StatusCounter.SELECT_FULL_JOIN);
    RowMultimap table = new RowMultimap(execution.memory());
    try (RowSource rows = right.open(execution)) {
      for (Object[] row = rows.next(); row != null; row = rows.next()) {
        execution.tick();
        Object key = key(row, rightKeys, orders, execution);
        if (key != null) {
          table.add(key, segments.extract(row));
        }
      }
    }
    return table;
  }

  private final class Join implements RowSource {
    private final RowSource probe;
    private final HashTable shared;
    private final Execution execution;
    private final Runnable onClose;
    private RowMultimap table;
    private Object[] leftRow;
    private int candidate = RowMultimap.END;
    private boolean matched = true;

    Join(RowSource probe, HashTable shared, Execution execution, Runnable onClose) {
      this.probe = probe;
      this.shared = shared;
      this.execution = execution;
      this.onClose = onClose;
    }

    @Override
    public Object[] next() {
      while (true) {
        while (candidate != RowMultimap.END) {
          execution.tick();
          Object[] joined = segments.join(leftRow, table.row(candidate));
          candidate = table.next(candidate);
          if (condition == null || condition.holds(joined, execution)) {
            matched = true;
            if (kind != JoinKind.ANTI) {
              return joined;
            }
            candidate = RowMultimap.END;
          }
        }
        if (kind.keepsUnmatched() && !matched) {
          matched = true;
          return leftRow;
        }
        leftRow = probe.next();
        if (leftRow == null) {
          matched = true;
          return null;
        }
        table = shared.rows(execution);
        matched = false;
        Object key = key(leftRow, leftKeys, orders, execution);
        candidate = key == null ? RowMultimap.END : table.first(key);
      }
    }

    @Override
    public void close() {
      probe.close();
      onClose.run();
    }
  }
}
