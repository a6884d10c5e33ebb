package io.polarj.sql.operator.order;

import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowSource;
import io.polarj.sql.spill.KeyTable;
import io.polarj.sql.spill.LongArray;
import java.util.List;

/** UNION, EXCEPT and INTERSECT of inputs with the same fields. */
public record SetOperationNode(
    Kind kind, boolean all, List<PlanNode> inputs, int[] fields, ValueOrder[] orders)
    implements PlanNode {
  public enum Kind {
    UNION,
    EXCEPT,
    INTERSECT
  }

  @Override
  public RowSource open(Execution execution) {
    return kind == Kind.UNION ? new Union(execution) : new Counted(execution);
  }

  /** EXCEPT and INTERSECT: filters the first input by how often the others have each row. */
  private final class Counted implements RowSource {
    private final Execution execution;
    private final KeyTable keys;
    private final LongArray counts;
    private final RowSource rows;

    Counted(Execution execution) {
      this.execution = execution;
      this.keys = new KeyTable(execution.memory());
      this.counts = new LongArray(execution.memory());
      for (int i = 1; i < inputs.size(); i++) {
        if (kind == Kind.EXCEPT || i == 1) {
          count(inputs.get(i), counts);
        } else {
          intersect(inputs.get(i));
        }
      }
      this.rows = inputs.getFirst().open(execution);
    }

    private void count(PlanNode input, LongArray target) {
      try (RowSource source = input.open(execution)) {
        for (Object[] row = source.next(); row != null; row = source.next()) {
          execution.tick();
          int number = keys.intern(ValueOrder.key(row, fields, orders));
          target.set(number, target.get(number) + 1);
        }
      }
    }

    private void intersect(PlanNode input) {
      try (LongArray more = new LongArray(execution.memory())) {
        count(input, more);
        for (int number = 0; number < keys.size(); number++) {
          counts.set(number, Math.min(counts.get(number), more.get(number)));
        }
      }
    }

    @Override
    public Object[] next() {
      for (Object[] row = rows.next(); row != null; row = rows.next()) {
        execution.tick();
        if (kept(ValueOrder.key(row, fields, orders))) {
          return row;
        }
      }
      return null;
    }

    private boolean kept(Object key) {
      if (kind == Kind.EXCEPT && !all) {
        return keys.add(key);
      }
      int number = keys.find(key);
      long count = number < 0 ? 0 : counts.get(number);
      if (count > 0) {
        counts.set(number, all ? count - 1 : 0);
      }
      return (kind == Kind.INTERSECT) == (count > 0);
    }

    @Override
    public void close() {
      try (keys;
          counts) {
        rows.close();
      }
    }
  }

  @Override
  public String label() {
    return kind + (all ? " ALL" : "");
  }

  @Override
  public double estimatedRows() {
    return inputs.stream().mapToDouble(PlanNode::estimatedRows).sum();
  }

  private final class Union implements RowSource {
    private final Execution execution;
    private final KeyTable seen;
    private RowSource rows = RowSource.EMPTY;
    private int input;

    Union(Execution execution) {
      this.execution = execution;
      this.seen = new KeyTable(execution.memory());
    }

    @Override
    public Object[] next() {
      while (true) {
        Object[] row = rows.next();
        if (row == null) {
          rows.close();
          rows = RowSource.EMPTY;
          if (input == inputs.size()) {
            return null;
          }
          rows = inputs.get(input++).open(execution);
          continue;
        }
        if (all || seen.add(ValueOrder.key(row, fields, orders))) {
          return row;
        }
        execution.tick();
      }
    }

    @Override
    public void close() {
      try (seen) {
        rows.close();
      }
    }
  }
}
