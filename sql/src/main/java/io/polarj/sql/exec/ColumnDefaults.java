package io.polarj.sql.exec;

import io.polarj.engine.schema.CheckConstraint;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.Binder;
import io.polarj.sql.bind.validate.BindInputs;
import io.polarj.sql.catalog.text.TypeText;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.exec.ddl.Defaults;
import io.polarj.sql.exec.write.RowChecks;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.ValueText;
import io.polarj.sql.expr.compile.RexCompiler;
import io.polarj.sql.expr.convert.ImplicitDefault;
import io.polarj.sql.expr.convert.StoreConversion;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.parse.MySqlParser;
import io.polarj.sql.session.Session;
import io.polarj.sql.value.temporal.TimestampDefaults;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rex.RexNode;

/** Evaluates the DEFAULT clauses of columns and the CHECKs of tables. */
final class ColumnDefaults implements Defaults {
  private static final Pattern NOW =
      Pattern.compile(
          "(?:NOW|CURRENT_TIMESTAMP|LOCALTIME|LOCALTIMESTAMP)\\s*(?:\\(\\s*(\\d*)\\s*\\))?");

  private final Binder binder;

  ColumnDefaults(Binder binder) {
    this.binder = binder;
  }

  @Override
  public ColumnDef checked(ColumnDef column, Session session) {
    String sql = column.defaultSql();
    if (sql == null || column.hasExpressionDefault()) {
      return column;
    }
    Object value;
    try {
      value = values(column, session).get();
    } catch (SqlException e) {
      throw new SqlException(
          SqlError.INVALID_DEFAULT, SqlError.INVALID_DEFAULT.with(column.name()).getMessage(), e);
    }
    Matcher now = NOW.matcher(sql.toUpperCase(Locale.ROOT));
    if (now.matches()) {
      String digits = now.group(1);
      boolean plain = digits == null || digits.isEmpty() || digits.equals("0");
      return column.withDefault("CURRENT_TIMESTAMP" + (plain ? "" : "(" + digits + ")"));
    }
    return value == null
        ? column
        : TimestampDefaults.withOffset(column.withDefault(literal(value, column.type())));
  }

  /** Numbers are also shown as quoted strings. */
  private static String literal(Object value, ColumnType type) {
    if (value instanceof byte[] bytes) {
      // Hexadecimal means the same bytes in the character set of every later connection.
      return bytes.length == 0 ? "''" : "0x" + HexFormat.of().withUpperCase().formatHex(bytes);
    }
    if (value instanceof Float number && Float.parseFloat(ValueText.of(value, type)) != number) {
      // The six digits of a FLOAT's text would denote another value.
      return TypeText.quote(ValueText.floating(number.doubleValue()));
    }
    return switch (type.kind()) {
      case BIT -> "b'" + Long.toBinaryString((Long) value) + "'";
      default -> TypeText.quote(ValueText.of(value, type));
    };
  }

  @Override
  public Consumer<Object[]> checks(TableDef table, Session session) {
    RowChecks checks = RowChecks.of(table, binder, session);
    Execution execution = new Execution(null, session, null, null);
    return row -> checks.verify(row, execution);
  }

  @Override
  public Supplier<Object> values(ColumnDef column, Session session) {
    if (column.defaultSql() == null) {
      return () -> column.nullable() ? null : ImplicitDefault.of(column.type());
    }
    Expr expr =
        new RexCompiler(null)
            .toStore(
                binder.bindScalar(
                    MySqlParser.parseExpression(column.defaultSql()), BindInputs.of(session)));
    Execution execution = new Execution(null, session, null, null);
    return () ->
        StoreConversion.toColumn(expr.eval(Execution.NO_ROW, execution), column, session, 1, false);
  }

  Object literalValue(ColumnDef column, Session session) {
    String sql = column.defaultSql();
    return sql == null || column.hasExpressionDefault() || NOW.matcher(sql).matches()
        ? null
        : values(column, session).get();
  }

  @Override
  public List<Integer> columnsOf(CheckConstraint check, TableDef table, Session session) {
    RexNode condition =
        binder.bindCondition(
            MySqlParser.parseExpression(check.condition()), table, BindInputs.of(session));
    return RelOptUtil.InputFinder.bits(condition).toList();
  }
}
