package io.polarj.sql.exec.ddl;

import io.polarj.engine.api.TableChange;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.bind.TableExpressions;
import io.polarj.sql.bind.validate.BindInputs;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.exec.write.ArrayColumn;
import io.polarj.sql.exec.write.GeneratedIds;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.compile.RexCompiler;
import io.polarj.sql.expr.convert.ImplicitDefault;
import io.polarj.sql.expr.convert.StoreConversion;
import io.polarj.sql.expr.convert.TypeChange;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.session.Session;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Converts the rows of a table that ALTER TABLE rebuilds. Used by one thread. */
final class RowConversion implements TableChange.OrderedConversion {
  private static final Set<TypeKind> DATED =
      Set.of(TypeKind.DATE, TypeKind.DATETIME, TypeKind.TIMESTAMP, TypeKind.YEAR);

  private final ColumnMapping columns;
  private final TableDef target;
  private final boolean validatesAll;
  private final Session session;
  private final Defaults defaults;

  /** For each new column, its value given the old row. */
  private final List<Function<Object[], Object>> values = new ArrayList<>();

  /** The expressions over the new row, in column order. */
  private final List<Consumer<Object[]>> expressions = new ArrayList<>();

  /** Null unless NULL and 0 are replaced with new ids. */
  private final GeneratedIds ids;

  private final Consumer<Object[]> checks;
  private int rowNumber;

  /**
   * {@code target} is the new definition with its constraints. {@code validatesAll} is set where
   * MySQL copies the table, and so evaluates every generated column. Otherwise MySQL does not
   * evaluate a virtual column without an index, whose invalid values must not fail the statement.
   * {@code counter} is the start of a {@link RowNumbering}.
   */
  RowConversion(
      ColumnMapping columns,
      TableDef target,
      boolean validatesAll,
      long counter,
      Session session,
      Defaults defaults) {
    this.columns = columns;
    this.target = target;
    this.validatesAll = validatesAll;
    this.session = session;
    this.defaults = defaults;
    for (int i = 0; i < target.columns().size(); i++) {
      if (isComputed(i)) {
        values.add(_ -> null);
        expressions.add(expression(i));
      } else {
        values.add(columns.sources().get(i) < 0 ? added(i) : copied(i));
      }
    }
    ids =
        columns.addsAutoIncrement()
            ? RowNumbering.of(target, counter, validatesAll, session)
            : null;
    checks = defaults.checks(target, session);
  }

  @Override
  public IndexDef order(TableDef source) {
    return ids == null ? source.primary() : source.effectivePrimary();
  }

  @Override
  public Optional<String> inputs() {
    if (!keepsKey() || ids != null || columns.addsExpressionDefault()) {
      return Optional.empty();
    }
    boolean usesTime = IntStream.range(0, target.columns().size()).anyMatch(this::mayUseTime);
    return Optional.of(
        List.of(
                columns.sources(),
                new TreeSet<>(columns.recomputed()),
                validatesAll,
                session.variable(Variables.SQL_MODE),
                session.timeZone(),
                usesTime ? session.statementTime() : "")
            .toString());
  }

  private boolean keepsKey() {
    List<Integer> key = target.primary().columns().stream().map(IndexColumn::column).toList();
    return key.stream().noneMatch(this::isComputed)
        && key.stream()
            .map(columns.sources()::get)
            .toList()
            .equals(
                columns.before().primary().columns().stream().map(IndexColumn::column).toList());
  }

  /** A default, a replaced NULL and a TIME that becomes a date can take the current time. */
  private boolean mayUseTime(int ordinal) {
    ColumnDef column = target.columns().get(ordinal);
    int source = columns.sources().get(ordinal);
    ColumnDef before = source < 0 ? null : columns.before().columns().get(source);
    return DATED.contains(column.type().kind())
        && (before == null
            || !before.type().equals(column.type())
            || before.nullable() != column.nullable());
  }

  @Override
  public Object[] apply(Object[] oldRow) {
    rowNumber++;
    Object[] row = new Object[values.size()];
    for (int i = 0; i < row.length; i++) {
      row[i] = values.get(i).apply(oldRow);
    }
    if (ids != null) {
      ids.assign(row);
      ids.inserted(row);
    }
    expressions.forEach(expression -> expression.accept(row));
    checks.accept(row);
    return row;
  }

  private boolean isComputed(int ordinal) {
    ColumnDef column = target.columns().get(ordinal);
    return column.generated()
        ? validatesAll || columns.recomputed().contains(ordinal)
        : columns.sources().get(ordinal) < 0 && column.hasExpressionDefault();
  }

  private Consumer<Object[]> expression(int ordinal) {
    ColumnDef column = target.columns().get(ordinal);
    if (column.multiValued()) {
      ArrayColumn array = new ArrayColumn(target, ordinal, session);
      EvalContext context = new EvalContext(null, session);
      return row -> row[ordinal] = array.value(row, context, rowNumber);
    }
    String sql = column.generated() ? column.generation().sql() : column.defaultSql();
    Expr value =
        new RexCompiler(null).toStore(TableExpressions.bind(sql, target, BindInputs.of(session)));
    boolean adjusts = column.virtual() && !validatesAll && !columns.isIndexed(ordinal);
    EvalContext context = new EvalContext(null, session);
    context.strict(!adjusts);
    return row ->
        row[ordinal] =
            StoreConversion.toColumn(value.eval(row, context), column, session, rowNumber, adjusts);
  }

  private Function<Object[], Object> added(int ordinal) {
    ColumnDef column = target.columns().get(ordinal);
    if (column.autoIncrement()) {
      return _ -> null;
    }
    Supplier<Object> value = defaults.values(column, session);
    return ColumnMapping.getsForbiddenZeroDate(column, session)
        ? _ -> StoreConversion.toColumn(value.get(), column, session, rowNumber, false)
        : _ -> value.get();
  }

  private Function<Object[], Object> copied(int ordinal) {
    int source = columns.sources().get(ordinal);
    ColumnDef before = columns.before().columns().get(source);
    ColumnDef column = target.columns().get(ordinal);
    TypeChange change = new TypeChange(before.type(), column, session);
    return row -> {
      Object value = row[source];
      if (value == null) {
        return column.nullable() || column.autoIncrement() ? null : replacementOfNull(column);
      }
      return change.apply(value, rowNumber);
    };
  }

  private Object replacementOfNull(ColumnDef column) {
    TypeKind kind = column.type().kind();
    if (validatesAll && kind == TypeKind.TIMESTAMP) {
      return StoreConversion.toColumn(
          session.statementTime().truncatedTo(ChronoUnit.SECONDS),
          column,
          session,
          rowNumber,
          false);
    }
    if (kind == TypeKind.GEOMETRY || (session.strictMode() && !validatesAll)) {
      throw SqlError.INVALID_USE_OF_NULL.with();
    }
    if (session.strictMode()) {
      throw SqlError.WARN_DATA_TRUNCATED.with(column.name(), rowNumber);
    }
    session.warnings().warn(SqlError.WARN_DATA_TRUNCATED, column.name(), rowNumber);
    return ImplicitDefault.ofNull(column.type());
  }
}
