package io.polarj.sql.plan.estimate;

import io.polarj.sql.error.SqlException;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.TrialContext;
import io.polarj.sql.expr.function.MySqlFunction;
import io.polarj.sql.expr.function.Volatility;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Evaluates conditions on a sample of a table's rows, with the first execution's parameters. Only
 * small conditions made of cheap operators are evaluated. A condition that raises an error counts
 * as untestable, and the execution reports it. One thread, one statement.
 */
final class RowSample {
  private static final int MAX_NODES = 256;

  private static final Set<SqlKind> CHEAP_OPERATORS =
      EnumSet.of(
          SqlKind.AND,
          SqlKind.OR,
          SqlKind.NOT,
          SqlKind.EQUALS,
          SqlKind.NOT_EQUALS,
          SqlKind.LESS_THAN,
          SqlKind.LESS_THAN_OR_EQUAL,
          SqlKind.GREATER_THAN,
          SqlKind.GREATER_THAN_OR_EQUAL,
          SqlKind.IS_NOT_DISTINCT_FROM,
          SqlKind.IS_NULL,
          SqlKind.IS_NOT_NULL,
          SqlKind.LIKE,
          SqlKind.CAST,
          SqlKind.PLUS,
          SqlKind.MINUS,
          SqlKind.MINUS_PREFIX,
          SqlKind.TIMES,
          SqlKind.DIVIDE,
          SqlKind.MOD);

  private static final Set<String> CHEAP_FUNCTIONS =
      Set.of(
          "$IN",
          "$TRUTH",
          "$BOUND",
          "$COLLATE",
          "$DECIMAL",
          "DATE",
          "DATE_ADD",
          "DATE_SUB",
          "YEAR",
          "MONTH",
          "SUBSTR",
          "SUBSTRING",
          "LEFT",
          "LOWER",
          "UPPER",
          "LENGTH");

  private final PlanContext context;
  private final List<IntFunction<Object>> rows;
  private final int columns;
  private final IdentityHashMap<RexNode, Optional<BitSet>> matches = new IdentityHashMap<>();

  /** Each row returns its value of a column. */
  RowSample(PlanContext context, List<IntFunction<Object>> rows, int columns) {
    this.context = context;
    this.rows = rows;
    this.columns = columns;
  }

  int size() {
    return rows.size();
  }

  /** The sample rows that match a condition on the table at {@code offset}, if it can be tested. */
  Optional<BitSet> matches(RexNode condition, int offset, Compilation compilation) {
    return matches.computeIfAbsent(
        condition,
        _ -> {
          ImmutableBitSet fields = compilation.references(condition).fields();
          boolean testable =
              !rows.isEmpty()
                  && !fields.isEmpty()
                  && ImmutableBitSet.range(offset, offset + columns).contains(fields)
                  && nodes(condition) <= MAX_NODES;
          return testable
              ? evaluate(compilation.filter(condition), fields, offset)
              : Optional.empty();
        });
  }

  /** The size of an expression, or more than {@link #MAX_NODES} if it must not be evaluated. */
  private long nodes(RexNode node) {
    return switch (node) {
      case RexInputRef _, RexLiteral _ -> 1;
      case RexDynamicParam _ when context.parametersKnown() -> 1;
      case RexCall call when isCheap(call) ->
          1 + call.getOperands().stream().mapToLong(this::nodes).sum();
      default -> MAX_NODES + 1;
    };
  }

  private static boolean isCheap(RexCall call) {
    return call.getOperator() instanceof MySqlFunction function
        ? CHEAP_FUNCTIONS.contains(function.getName())
            || (function.isDynamicFunction() && Volatility.isConstant(call))
        : !(call instanceof RexSubQuery) && CHEAP_OPERATORS.contains(call.getKind());
  }

  private Optional<BitSet> evaluate(Expr condition, ImmutableBitSet fields, int offset) {
    EvalContext evaluation = new TrialContext(context.peek());
    BitSet matching = new BitSet();
    Object[] values = new Object[offset + columns];
    for (int i = 0; i < rows.size(); i++) {
      for (int field : fields) {
        values[field] = rows.get(i).apply(field - offset);
      }
      try {
        matching.set(i, condition.holds(values, evaluation));
      } catch (SqlException e) {
        return Optional.empty();
      }
    }
    return Optional.of(matching);
  }
}
