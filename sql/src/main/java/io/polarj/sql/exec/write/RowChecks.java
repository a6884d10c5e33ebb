package io.polarj.sql.exec.write;

import io.polarj.engine.schema.CheckConstraint;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.Binder;
import io.polarj.sql.bind.validate.BindInputs;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.compile.RexCompiler;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.parse.MySqlParser;
import io.polarj.sql.session.Session;
import java.util.List;
import java.util.stream.Stream;

/** The compiled CHECK constraints of a table. Immutable. */
public record RowChecks(List<Check> checks) {
  public static final RowChecks NONE = new RowChecks(List.of());

  private record Check(SqlError error, String name, Expr condition) {}

  /** The table need not exist yet. */
  public static RowChecks of(TableDef table, Binder binder, Session session) {
    List<CheckConstraint> written =
        table.checks().stream().filter(CheckConstraint::enforced).toList();
    if (written.isEmpty()) {
      return NONE;
    }
    return new RowChecks(
        written.stream()
            .map(check ->
                new Check(
                    SqlError.CHECK_CONSTRAINT_VIOLATED,
                    check.name(),
                    new RexCompiler(null)
                        .compile(
                            binder.bindCondition(
                                MySqlParser.parseExpression(check.condition() + " IS NOT FALSE"),
                                table,
                                BindInputs.ofCheck(session)))))
            .toList());
  }

  /** The conditions of a view's CHECK OPTION, which NULL does not satisfy. */
  public static RowChecks ofView(String view, List<Expr> conditions) {
    return new RowChecks(
        conditions.stream()
            .map(condition -> new Check(SqlError.VIEW_CHECK_FAILED, view, condition))
            .toList());
  }

  public RowChecks andThen(RowChecks next) {
    return new RowChecks(Stream.concat(checks.stream(), next.checks.stream()).toList());
  }

  /**
   * Returns whether the row passes. A violation is a warning with {@code ignore}, and otherwise an
   * error.
   */
  public boolean admit(Object[] row, Execution execution, boolean ignore) {
    try {
      require(row, execution);
      return true;
    } catch (ConstraintViolation e) {
      if (!ignore) {
        throw e.toError();
      }
      e.warn(Session.of(execution));
      return false;
    }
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
        throw new ConstraintViolation(check.error(), check.name());
      }
    }
  }
}
