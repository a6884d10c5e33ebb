package io.polarj.sql.plan.range;

import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.operator.subquery.RowBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.apache.calcite.sql.SqlKind;

/**
 * A compiled condition on the columns of an index, without negations. It evaluates to a set that
 * includes the key of every row for which the condition is true. Immutable.
 */
public final class KeyCondition {
  /** One evaluation. Columns from position {@code columns} on count as unrestricted. */
  record Analysis(Object[] outer, EvalContext context, int columns, WorkLimit limit) {
    Object eval(Expr expr) {
      return expr.eval(outer, context);
    }
  }

  public static final KeyCondition ALWAYS = new KeyCondition(_ -> KeyTree.ALL);
  public static final KeyCondition NEVER = new KeyCondition(_ -> KeyTree.NONE);

  private static final int ASCII = 128;

  private final Function<Analysis, KeyTree> keys;

  private KeyCondition(Function<Analysis, KeyTree> keys) {
    this.keys = keys;
  }

  KeyTree keys(Analysis analysis) {
    return keys.apply(analysis);
  }

  private static KeyCondition on(KeyColumn column, Function<Analysis, KeyTree> keys) {
    return new KeyCondition(
        analysis -> column.position() < analysis.columns ? keys.apply(analysis) : KeyTree.ALL);
  }

  /** A condition that reads no column of the table. */
  public static KeyCondition constant(Expr condition) {
    return new KeyCondition(
        analysis -> condition.holds(analysis.outer, analysis.context) ? KeyTree.ALL : KeyTree.NONE);
  }

  public static KeyCondition comparison(KeyColumn column, SqlKind operator, KeyValue value) {
    return on(
        column,
        analysis ->
            column.compared(
                operator, analysis.eval(value.expr()), value.conversion(), analysis.context));
  }

  /** Equality with one of a subquery's values. {@code rows} evaluates to a {@link RowBuffer}. */
  public static KeyCondition anyOf(KeyColumn column, KeyValue rows) {
    return on(
        column,
        analysis -> {
          RowBuffer values = (RowBuffer) analysis.eval(rows.expr());
          if (values.size() > RangePlan.MAX_RANGES) {
            return KeyTree.ALL;
          }
          List<KeyCondition> equalities = new ArrayList<>();
          for (int i = 0; i < values.size(); i++) {
            Object value = values.get(i)[0];
            equalities.add(
                comparison(
                    column, SqlKind.EQUALS, new KeyValue((_, _) -> value, rows.conversion())));
          }
          return or(equalities).keys(analysis);
        });
  }

  /** The keys that have a value as the column stores it, which can be NULL. */
  static KeyCondition stored(KeyColumn column, Object value) {
    return on(column, _ -> value == null ? column.isNull() : column.point(value));
  }

  public static KeyCondition nullTest(KeyColumn column, boolean isNull) {
    return on(column, _ -> isNull ? column.isNull() : column.isNotNull());
  }

  /** Other escape characters than those of ASCII depend on the character set, and give no range. */
  public static KeyCondition like(KeyColumn column, Expr pattern, Expr escape) {
    return on(
        column,
        analysis ->
            analysis.eval(escape) instanceof String text
                    && (text.isEmpty() || (text.length() == 1 && text.charAt(0) < ASCII))
                ? column.like(analysis.eval(pattern), text.isEmpty() ? -1 : text.charAt(0))
                : KeyTree.ALL);
  }

  /** An equality whose conversion is {@link KeyConversion#stricter}. */
  public static KeyCondition sameText(KeyColumn column, KeyValue value) {
    boolean padded = value.conversion().comparison().collation().padSpace();
    return on(column, analysis -> column.sameText(analysis.eval(value.expr()), padded));
  }

  public static KeyCondition and(List<KeyCondition> operands) {
    return operands.isEmpty() ? ALWAYS : combined(operands, KeyTree.NONE);
  }

  public static KeyCondition or(List<KeyCondition> operands) {
    return operands.isEmpty() ? NEVER : combined(operands, KeyTree.ALL);
  }

  /**
   * A balanced tree merges n values in n log n steps. Like a filter, it evaluates no operand after
   * one that decides the result, so {@code ? = '' OR day > ?} does not fail on the empty date.
   */
  private static KeyCondition combined(List<KeyCondition> operands, KeyTree dominant) {
    if (operands.size() == 1) {
      return operands.getFirst();
    }
    KeyCondition left = combined(operands.subList(0, operands.size() / 2), dominant);
    KeyCondition right = combined(operands.subList(operands.size() / 2, operands.size()), dominant);
    return new KeyCondition(analysis -> {
      KeyTree first = left.keys(analysis);
      return first == dominant
          ? first
          : KeyTree.combine(first, right.keys(analysis), dominant, analysis.limit);
    });
  }
}
