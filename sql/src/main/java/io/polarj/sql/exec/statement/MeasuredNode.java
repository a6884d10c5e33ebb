package io.polarj.sql.exec.statement;

import io.polarj.sql.batch.pipeline.BatchProfile;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.Operator;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowSource;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Set;

/** Counts and times the rows of an operator, for one run of EXPLAIN ANALYZE. */
final class MeasuredNode implements PlanNode {
  private static final Set<Class<?>> MEASURED_TYPES =
      Set.of(PlanNode.class, List.class, BatchProfile.class);

  private final PlanNode node;
  private long loops;
  private long rows;
  private long firstRowNanos;
  private long totalNanos;

  /** Measures a copy of the whole tree, so that ordinary executions pay nothing. */
  MeasuredNode(PlanNode node) {
    this.node = node instanceof Record ? withMeasuredInputs(node) : node;
  }

  /** An operator is a record that holds its inputs as components. */
  private static PlanNode withMeasuredInputs(PlanNode node) {
    RecordComponent[] components = node.getClass().getRecordComponents();
    Object[] values = new Object[components.length];
    Class<?>[] types = new Class<?>[components.length];
    try {
      for (int i = 0; i < values.length; i++) {
        types[i] = components[i].getType();
        Object value = components[i].getAccessor().invoke(node);
        values[i] = MEASURED_TYPES.contains(types[i]) ? measured(value) : value;
      }
      return node.getClass().getConstructor(types).newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot measure the operator " + node.label(), e);
    }
  }

  private static Object measured(Object component) {
    return switch (component) {
      case PlanNode input -> new MeasuredNode(input);
      case BatchProfile _ -> new BatchProfile();
      case List<?> list -> list.stream().map(MeasuredNode::measured).toList();
      case null, default -> component;
    };
  }

  @Override
  public RowSource open(Execution execution) {
    loops++;
    long opened = System.nanoTime();
    RowSource source = node.open(execution);
    addTime(opened, true);
    return new RowSource() {
      private boolean first = true;

      @Override
      public Object[] next() {
        long started = System.nanoTime();
        Object[] row = source.next();
        addTime(started, first);
        first = false;
        rows += row == null ? 0 : 1;
        return row;
      }

      @Override
      public void close() {
        source.close();
      }
    };
  }

  private void addTime(long startedNanos, boolean beforeFirstRow) {
    long elapsed = System.nanoTime() - startedNanos;
    totalNanos += elapsed;
    firstRowNanos += beforeFirstRow ? elapsed : 0;
  }

  @Override
  public String measurements() {
    return loops == 0
        ? NEVER_EXECUTED
        : Operator.measurements(
            firstRowNanos / 1e6 / loops,
            totalNanos / 1e6 / loops,
            Math.round((double) rows / loops),
            loops);
  }

  @Override
  public List<? extends Operator> shownInputs() {
    return node.shownInputs();
  }

  @Override
  public String label() {
    return node.label();
  }

  @Override
  public List<PlanNode> inputs() {
    return node.inputs();
  }

  @Override
  public double estimatedRows() {
    return node.estimatedRows();
  }
}
