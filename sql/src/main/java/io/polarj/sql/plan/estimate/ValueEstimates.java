package io.polarj.sql.plan.estimate;

import io.polarj.engine.api.Table;
import io.polarj.engine.schema.IndexDef;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.KeyPlan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;

/**
 * The estimates that depend on a statement's values and could have changed its plan, and its {@code
 * Assumptions}. An execution of the cached plan repeats them, and needs another plan if an estimate
 * falls into another size class or an assumption is false. Thread-safe.
 */
public final class ValueEstimates {
  private static final double SMALLEST_CLASS_ROWS = 16;

  /** The ratio between the limits of two successive classes. */
  private static final double CLASS_RATIO = 4;

  /** Beside the work on this many rows, estimating the ranges again costs nothing. */
  private static final long LARGE_WORK = 4096;

  private static final char UNKNOWN = '?';
  private static final char WHOLE_INDEX = '*';

  private interface Probe {
    char sizeClass(Execution execution);
  }

  /** A question about the values, and the answer that the plan relies on. */
  private record Assumption(Function<Execution, ?> question, Object answer) {}

  private final List<Probe> probes;
  private final List<Assumption> assumptions;
  private final String planned;
  private final ValueEstimates forCost;
  private volatile boolean hadLargeExecution;

  /** {@code forCost} is null if no further estimates affect the cost. */
  private ValueEstimates(
      List<Probe> probes,
      String sizeClasses,
      List<Assumption> assumptions,
      ValueEstimates forCost) {
    this.forCost = forCost;
    this.probes = probes;
    this.assumptions = assumptions;
    StringBuilder classes = new StringBuilder(sizeClasses);
    assumptions.forEach(assumption -> classes.append(assumption.answer));
    this.planned = classes.toString();
  }

  /**
   * The estimates that choose the plan. The size of a range without a rival matters only if it is
   * large enough for batches, so a statement estimates it only once an execution has been large.
   */
  public ValueEstimates forPlan() {
    return hadLargeExecution ? forCost() : this;
  }

  public void executed(Execution execution) {
    if (execution.work() >= LARGE_WORK) {
      hadLargeExecution = true;
    }
  }

  /** Adds the estimates that could not have changed the plan, but could have made it expensive. */
  public ValueEstimates forCost() {
    return forCost == null ? this : forCost;
  }

  /** Returns null if the plan suits the execution's values, and otherwise their classes. */
  public String otherClasses(Execution execution) {
    if (planned.isEmpty()) {
      return null;
    }
    StringBuilder classes = new StringBuilder(planned.length());
    probes.forEach(probe -> classes.append(probe.sizeClass(execution)));
    assumptions.forEach(assumption -> classes.append(assumption.question.apply(execution)));
    return planned.contentEquals(classes) ? null : classes.toString();
  }

  /** Whether the plan returns the right rows for the execution's values. */
  public boolean assumptionsHold(Execution execution) {
    for (Assumption assumption : assumptions) {
      if (!assumption.answer.equals(assumption.question.apply(execution))) {
        return false;
      }
    }
    return true;
  }

  private static char sizeClass(RangeSize size, double groups) {
    return size == null
        ? UNKNOWN
        : size.wholeIndex() ? WHOLE_INDEX : sizeClass(size.rows() * groups);
  }

  private static char sizeClass(double rows) {
    char sizeClass = 'A';
    for (double limit = SMALLEST_CLASS_ROWS; rows > limit; limit *= CLASS_RATIO) {
      sizeClass++;
    }
    return sizeClass;
  }

  /** Makes and records the estimates while a statement is planned. One thread, one statement. */
  public static final class Recorder {
    private record Ranges(int table, long index, int skipped, Object condition) {}

    private final Execution peek;
    private final Map<Ranges, Optional<RangeSize>> sizes = new HashMap<>();
    private final Set<RexNode> limits = new HashSet<>();
    private final List<Probe> probes = new ArrayList<>();
    private final StringBuilder planned = new StringBuilder();
    private final Map<Object, Assumption> assumptions = new LinkedHashMap<>();
    private TableScan firstScan;
    private boolean hasChoice;

    Recorder(Execution peek) {
      this.peek = peek;
    }

    /**
     * Measures each set of ranges once, however many join orders ask for it. {@code plan} gives the
     * ranges within one of that many groups.
     */
    public Optional<RangeSize> size(
        int ordinal,
        Table table,
        IndexDef index,
        int skipped,
        Restriction restriction,
        double groups,
        Supplier<KeyPlan> plan) {
      return size(
          new Ranges(ordinal, index.id(), skipped, restriction), table, index, groups, plan);
    }

    /** The same for the ranges that a search reads for a condition. */
    public Optional<RangeSize> size(
        int ordinal, Table table, IndexDef index, RexNode condition, Supplier<KeyPlan> plan) {
      return size(new Ranges(ordinal, index.id(), 0, condition), table, index, 1, plan);
    }

    private Optional<RangeSize> size(
        Ranges ranges, Table table, IndexDef index, double groups, Supplier<KeyPlan> plan) {
      int ordinal = ranges.table;
      return sizes.computeIfAbsent(
          ranges,
          _ -> {
            KeyPlan keys = plan.get();
            RangeSize size = RangeSize.measure(table, index, keys, peek);
            probes.add(
                run -> sizeClass(RangeSize.measure(run.table(ordinal), index, keys, run), groups));
            planned.append(sizeClass(size, groups));
            return Optional.ofNullable(size);
          });
    }

    /**
     * Answers a question for these values, and restricts the plan to values with the same answer.
     * Executions repeat only one of the questions that have the same subject.
     */
    public <T> T assume(Object subject, Function<Execution, T> question) {
      T answer = question.apply(peek);
      assume(subject, answer, question);
      return answer;
    }

    /** For a question about an execution's open tables, which the caller has answered. */
    <T> void assume(Object subject, T answer, Function<Execution, T> question) {
      assumptions.putIfAbsent(List.of(subject, answer), new Assumption(question, answer));
    }

    /** The value of a LIMIT or OFFSET; infinite if it is not a row count. */
    public double limit(RexNode node, Expr value) {
      double rows = rowCount(value, peek);
      if (!(node instanceof RexLiteral) && limits.add(node)) {
        probes.add(run -> sizeClass(Math.min(Long.MAX_VALUE, rowCount(value, run))));
        planned.append(sizeClass(Math.min(Long.MAX_VALUE, rows)));
      }
      return rows;
    }

    private static double rowCount(Expr value, Execution execution) {
      return value.eval(Execution.NO_ROW, execution) instanceof Number number
              && number.longValue() >= 0
          ? number.doubleValue()
          : Double.POSITIVE_INFINITY;
    }

    /** Notes that the statement reads a table. With two, it has a choice of join plans. */
    public void reads(TableScan scan) {
      firstScan = firstScan == null ? scan : firstScan;
      hasChoice |= !scan.equals(firstScan);
    }

    /** Notes that other values could make another plan much cheaper than the chosen one. */
    public void hasRival() {
      hasChoice = true;
    }

    ValueEstimates finish(boolean readsLargeTable) {
      List<Assumption> assumed = List.copyOf(assumptions.values());
      ValueEstimates all =
          new ValueEstimates(List.copyOf(probes), planned.toString(), assumed, null);
      return hasChoice
          ? all
          : new ValueEstimates(List.of(), "", assumed, readsLargeTable ? all : null);
    }
  }
}
