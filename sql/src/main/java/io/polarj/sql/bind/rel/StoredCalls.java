package io.polarj.sql.bind.rel;

import io.polarj.sql.metadata.program.ProgramOperator;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;

/** Finds calls of stored functions, in subqueries too. Such a call can read or change tables. */
public final class StoredCalls extends RexShuttle {
  private boolean found;

  private StoredCalls() {}

  public static boolean in(RelNode rel) {
    if (rel instanceof ComputedTable table) {
      return table.callsStoredFunction();
    }
    StoredCalls search = new StoredCalls();
    rel.accept(search);
    for (RelNode input : rel.getInputs()) {
      search.found = search.found || in(input);
    }
    return search.found;
  }

  /** A null expression calls nothing. */
  public static boolean in(RexNode node) {
    StoredCalls search = new StoredCalls();
    search.apply(node);
    return search.found;
  }

  public static boolean inAny(List<RexNode> nodes) {
    return nodes.stream().anyMatch(StoredCalls::in);
  }

  @Override
  public RexNode visitCall(RexCall call) {
    found |= call.getOperator() instanceof ProgramOperator.FunctionCall;
    call.getOperands().forEach(operand -> operand.accept(this));
    return call;
  }

  @Override
  public RexNode visitSubQuery(RexSubQuery subQuery) {
    found = found || in(subQuery.rel);
    return super.visitSubQuery(subQuery);
  }
}
