package io.polarj.sql.expr.function;

import io.polarj.sql.metadata.program.ProgramOperator;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;

/**
 * For how long an expression keeps its value if the columns that it reads keep theirs. This decides
 * whether it can be folded, cached, moved within a plan or used as a key. A built-in function
 * declares its class in the {@link FunctionRegistry}, and an expression has the highest class of
 * its calls.
 */
public enum Volatility {
  /** A function of its arguments. */
  IMMUTABLE,

  /** Fixed for a statement, like NOW() and DATABASE(). */
  STABLE,

  /**
   * Reads state that the statement can change as a side effect, like LAST_INSERT_ID() or a variable
   * that a trigger sets. As in MySQL, a condition evaluates it once, so it can be a key. Select
   * lists and assignments see each change.
   */
  STABLE_IN_CONDITIONS,

  /** Each call can have another value or an effect, like RAND() and SLEEP(). */
  VOLATILE;

  /** Whether the value is the same wherever and whenever a statement evaluates it. */
  public boolean isFixed() {
    return this == IMMUTABLE || this == STABLE;
  }

  /** The class of the call itself, whatever its operands are. */
  public static Volatility ofCall(RexCall call) {
    return switch (call.getOperator()) {
      case MySqlFunction function ->
          assignedValue(call) != null ? VOLATILE : function.def().volatility();
      case ProgramOperator program -> program.isDeterministic() ? STABLE_IN_CONDITIONS : VOLATILE;
      default -> IMMUTABLE;
    };
  }

  /** The class of an expression, including its subqueries. */
  public static Volatility of(RexNode node) {
    Search search = new Search();
    node.accept(search);
    return search.highest;
  }

  /** The highest class of the expressions in a query. */
  public static Volatility of(RelNode query) {
    Search search = new Search();
    search.visit(query);
    return search.highest;
  }

  /** Whether the expression reads no row, has no subquery and is not volatile. */
  public static boolean isConstant(RexNode node) {
    return isConstant(node, STABLE_IN_CONDITIONS);
  }

  static boolean isConstant(RexNode node, Volatility highest) {
    return switch (node) {
      case RexLiteral _, RexDynamicParam _ -> true;
      case RexSubQuery _ -> false;
      case RexCall call ->
          ofCall(call).compareTo(highest) <= 0
              && call.getOperands().stream().allMatch(operand -> isConstant(operand, highest));
      default -> false;
    };
  }

  /** The {@code x} of {@code @name := x} or {@code LAST_INSERT_ID(x)}, and otherwise null. */
  public static RexNode assignedValue(RexNode node) {
    if (!(node instanceof RexCall call) || call.getOperands().isEmpty()) {
      return null;
    }
    return switch (call.getOperator().getName()) {
      case "@:=", "LAST_INSERT_ID" -> call.getOperands().getLast();
      default -> null;
    };
  }

  private static final class Search extends RexShuttle {
    private Volatility highest = IMMUTABLE;

    void visit(RelNode query) {
      query.accept(this);
      query.getInputs().forEach(this::visit);
    }

    @Override
    public RexNode visitCall(RexCall call) {
      Volatility own = ofCall(call);
      if (own.compareTo(highest) > 0) {
        highest = own;
      }
      return super.visitCall(call);
    }

    @Override
    public RexNode visitSubQuery(RexSubQuery subQuery) {
      visit(subQuery.rel);
      return super.visitSubQuery(subQuery);
    }
  }
}
