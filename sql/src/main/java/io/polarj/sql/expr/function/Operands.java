package io.polarj.sql.expr.function;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.Temporals;
import io.polarj.sql.metadata.program.ProgramOperator;
import io.polarj.sql.value.type.MySqlTypes;
import java.time.LocalDateTime;
import java.util.List;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;

/** Inspects the operands of calls, and compiles those that read a row. */
public final class Operands {
  private Operands() {}

  public static Expr column(RexInputRef reference) {
    int index = reference.getIndex();
    return (row, context) -> row[index];
  }

  public static Expr outer(RexFieldAccess access) {
    if (!(access.getReferenceExpr() instanceof RexCorrelVariable variable)) {
      throw SqlError.INTERNAL.with("cannot compile " + access);
    }
    int id = variable.id.getId();
    int index = access.getField().getIndex();
    return (row, context) -> context.outerRow(id)[index];
  }

  /**
   * Evaluates NOW or a TIMESTAMP column as an instant, because local times are ambiguous when
   * daylight saving time ends.
   */
  public static Expr instant(RexNode node, Expr expr) {
    ColumnType type = MySqlTypes.columnType(node.getType());
    if (node instanceof RexCall call
        && call.getOperator() instanceof MySqlFunction function
        && function.def().isNow()) {
      return (row, context) -> Temporals.instant(Temporals.utcNow(context, type.scale()));
    }
    if (type.kind() != TypeKind.TIMESTAMP) {
      return expr;
    }
    Expr stored =
        switch (node) {
          case RexInputRef reference -> column(reference);
          case RexFieldAccess access -> outer(access);
          case RexCall call when call.getOperator() instanceof ProgramOperator.Read read ->
              ProgramCalls.compile(read, List.of());
          default -> null;
        };
    return stored == null
        ? expr
        : (row, context) ->
            stored.eval(row, context) instanceof LocalDateTime utc ? Temporals.instant(utc) : null;
  }
}
