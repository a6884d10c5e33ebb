package io.polarj.sql.exec.write;

import io.polarj.engine.schema.CheckConstraint;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.Binder;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.RexCompiler;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.parse.MySqlParser;
import io.polarj.sql.session.SessionContext;
import java.util.List;

/** The compiled CHECK constraints of a table. Immutable. */
public record RowChecks(List<Check> checks) {
  private static final RowChecks NONE = new RowChecks(List.of());

  private record Check(String name, Expr condition) {}

  /** The table need not exist yet. */
  public static RowChecks of(TableDef table, Binder binder, SessionContext session) {
    List<CheckConstraint> written =
        table.checks().stream().filter(CheckConstraint::enforced).toList();
    if (written.isEmpty()) {
      return NONE;
    }
    return new RowChecks(
        written.stream()
            .map(check ->
                new Check(
                    check.name(),
                    new RexCompiler(null)
                        .compile(
                            binder.bindCondition(
                                MySqlParser.parseExpression(check.condition() + " IS NOT FALSE"),
                                table,
                                session))))
            .toList());
  }

  /** Fails the statement if an existing row violates a constraint. */
  public void verify(Object[] row, Execution execution) {
    try {
      require(row, execution);
    } catch (ConstraintViolation e) {
      throw e.toError();
    }
  }

  /** A condition that evaluates to NULL is satisfied. */
  void require(Object[] row, Execution execution) {
    for (Check check : checks) {
      if (!check.condition().holds(row, execution)) {
        throw new ConstraintViolation(SqlError.CHECK_CONSTRAINT_VIOLATED, check.name());
      }
    }
  }
}
