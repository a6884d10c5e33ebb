package io.polarj.sql.expr;

import io.polarj.sql.context.Warnings;
import io.polarj.sql.error.SqlException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The warnings and errors that evaluating a batch has raised. A batch is evaluated expression by
 * expression, possibly on a worker. Each condition therefore gets the position of its row, and the
 * session's thread later raises them in the order of the rows. One thread at a time.
 */
@NullMarked
public final class DeferredConditions {
  /**
   * One evaluation of a constant, which warns once per statement although each worker repeats it.
   */
  private record Evaluation(RexNode constant, Object identity) {}

  /** The evaluations whose warnings a statement has raised. */
  private static final class RaisedConstants {
    final IdentityHashMap<RexNode, Object> identities = new IdentityHashMap<>();

    boolean admits(Evaluation evaluation) {
      return identities.computeIfAbsent(evaluation.constant, _ -> evaluation.identity)
          == evaluation.identity;
    }
  }

  private static final class Condition {
    final Warnings.Entry entry;
    final @Nullable SqlException error;
    @Nullable Evaluation evaluation;
    int position = -1;

    Condition(Warnings.Entry entry, @Nullable SqlException error) {
      this.entry = entry;
      this.error = error;
    }
  }

  private final List<Condition> conditions = new ArrayList<>();
  private boolean sorted;
  private int raised;
  private int openConstants;
  private boolean keepsOneRecurring;

  /**
   * For work that is discarded if a row warns. It drops the warnings of further rows, which could
   * fill the heap.
   */
  public static DeferredConditions forTrial() {
    DeferredConditions trial = new DeferredConditions();
    trial.keepsOneRecurring = true;
    return trial;
  }

  public boolean isEmpty() {
    return conditions.isEmpty();
  }

  public long heapBytes() {
    return conditions.stream().mapToLong(condition -> condition.entry.heapBytes()).sum();
  }

  void warn(Warnings.Entry warning) {
    if (!keepsOneRecurring || openConstants > 0 || !recurSince(0)) {
      conditions.add(new Condition(warning, null));
    }
  }

  /** Records an error, which ends the statement once the earlier rows have been consumed. */
  public void fail(SqlException error) {
    conditions.add(new Condition(Warnings.Entry.of(error), error));
  }

  /** Evaluates a constant, and marks the warnings as its own. */
  Object ofConstant(RexNode constant, Supplier<Object> value) {
    int mark = mark();
    Object result;
    openConstants++;
    try {
      result = value.get();
    } finally {
      openConstants--;
    }
    Evaluation evaluation = new Evaluation(constant, new Object());
    for (Condition condition : since(mark)) {
      condition.evaluation = Objects.requireNonNullElse(condition.evaluation, evaluation);
    }
    return result;
  }

  /** Identifies the conditions that follow. */
  public int mark() {
    return conditions.size();
  }

  private List<Condition> since(int mark) {
    return conditions.subList(mark, conditions.size());
  }

  /** Attributes the conditions since the mark to the row at that position. */
  public void place(int mark, int position) {
    since(mark).forEach(condition -> condition.position = position);
  }

  /** Whether a condition since the mark would recur if its row were evaluated again. */
  public boolean recurSince(int mark) {
    return mark < mark()
        && since(mark).stream().anyMatch(condition -> condition.evaluation == null);
  }

  /** Drops the conditions that would recur, before their rows are evaluated again. */
  public void forgetSince(int mark) {
    since(mark).removeIf(condition -> condition.evaluation == null);
  }

  public void raiseAll(EvalContext statement) {
    raiseUpTo(Integer.MAX_VALUE, statement);
  }

  /** Raises the remaining conditions up to a position. Nothing may be added afterwards. */
  public void raiseUpTo(int position, EvalContext statement) {
    if (!sorted) {
      conditions.sort(Comparator.comparingInt(condition -> condition.position));
      sorted = true;
    }
    while (raised < conditions.size() && conditions.get(raised).position <= position) {
      Condition condition = conditions.get(raised++);
      if (condition.error != null) {
        throw condition.error;
      }
      if (condition.evaluation == null
          || statement
              .state(RaisedConstants.class, RaisedConstants.class, RaisedConstants::new)
              .admits(condition.evaluation)) {
        statement.session().warnings().add(condition.entry);
      }
    }
  }
}
