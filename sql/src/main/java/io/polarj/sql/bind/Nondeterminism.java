package io.polarj.sql.bind;

import io.polarj.sql.program.ProgramOperator;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;

/** Finds calls that can give a query different rows each time it runs within one statement. */
final class Nondeterminism extends RexShuttle {
  private static final Set<String> FUNCTIONS =
      Set.of("RAND", "RANDOM_BYTES", "SYSDATE", "UUID", "UUID_SHORT", "@:=");

  private boolean found;

  private Nondeterminism() {}

  static boolean in(RexNode node) {
    Nondeterminism search = new Nondeterminism();
    node.accept(search);
    return search.found;
  }

  static boolean in(RelNode rel) {
    Nondeterminism search = new Nondeterminism();
    rel.accept(search);
    return search.found || rel.getInputs().stream().anyMatch(Nondeterminism::in);
  }

  @Override
  public RexNode visitCall(RexCall call) {
    found |=
        FUNCTIONS.contains(call.getOperator().getName())
            || ProgramOperator.isVolatile(call.getOperator());
    return super.visitCall(call);
  }

  @Override
  public RexNode visitSubQuery(RexSubQuery subQuery) {
    found |= in(subQuery.rel);
    return super.visitSubQuery(subQuery);
  }
}
