package io.polarj.sql.exec;

import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.Row;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.ast.Statement.InsertMode;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.exec.write.TableWriter;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.ImplicitDefault;
import io.polarj.sql.expr.StoreConversion;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.program.Trigger;
import io.polarj.sql.session.SessionContext;
import java.util.Arrays;
import java.util.List;

/**
 * One execution of INSERT or REPLACE: completes rows with defaults, resolves duplicate keys and
 * counts rows as MySQL does. Used by one thread.
 */
final class InsertRun {
  /** Stands for the keyword DEFAULT. */
  static final Object DEFAULT = new Object();

  /** Stands for the implicit default of the column's type, such as 0. */
  static final Object ZERO = new Object();

  /** A value that already has its column's type. */
  private record Converted(Object value) {}

  private final InsertTarget target;
  private final TableDef def;
  private final TableWriter writer;
  private final TableWriter.ConflictHandler onConflict;
  private final Execution execution;
  private final SessionContext session;
  private final int autoIncrement;
  private final boolean several;
  private final boolean severalValueRows;

  /** The fields of the source row that only ON DUPLICATE KEY UPDATE reads. */
  private List<Object> extraFields;

  private int records;
  private int duplicates;
  private long affected;
  private boolean storedAny;
  private Object[] lastRow;

  InsertRun(InsertTarget target, Execution execution, int rowsExpected) {
    this.target = target;
    this.def = target.table();
    this.writer = target.rows().open(execution, rowsExpected);
    this.execution = execution;
    this.session = execution.session();
    this.autoIncrement = def.autoIncrementColumn();
    this.several = rowsExpected != 1;
    this.severalValueRows = rowsExpected > 1;
    if (target.mode() == InsertMode.REPLACE) {
      onConflict = this::replace;
    } else {
      onConflict = target.onDuplicate() == null ? null : this::update;
    }
    if (several && onConflict == null) {
      writer.batched();
    }
  }

  int records() {
    return records;
  }

  int duplicates() {
    return duplicates;
  }

  long affected() {
    return affected;
  }

  /** The id in the OK packet: the first generated, LAST_INSERT_ID(value), or the last row's. */
  long insertId() {
    if (writer.firstGeneratedId() != 0) {
      return writer.firstGeneratedId();
    }
    if (session.lastInsertIdGiven()) {
      return session.lastInsertId();
    }
    return (storedAny && autoIncrement >= 0 && lastRow[autoIncrement] instanceof Number id)
        ? id.longValue()
        : 0;
  }

  void finish() {
    int lateDuplicates = writer.finish();
    duplicates += lateDuplicates;
    affected -= lateDuplicates;
    if (writer.firstGeneratedId() != 0) {
      session.lastInsertId(writer.firstGeneratedId());
    }
  }

  /** Inserts a row of these values for the target columns; the others get their defaults. */
  void insert(int[] columns, Object[] values) {
    insert(columns, values, List.of());
  }

  /** {@code assignments} are the SET list of LOAD DATA, which reads the new row. */
  void insert(int[] columns, Object[] values, List<RowChange.Assignment> assignments) {
    records++;
    extraFields = Arrays.asList(values).subList(columns.length, values.length);
    Object[] row = row(columns, values, assignments);
    lastRow = row;
    if (writer.insert(row, onConflict)) {
      countStored(1);
    } else {
      duplicates++;
    }
  }

  /**
   * Evaluates a row of VALUES from left to right. A column has its default until it is assigned.
   */
  Object[] evaluateInOrder(int[] columns, Expr[] expressions, int rowNumber) {
    Object[] row = new Object[def.columns().size()];
    Arrays.setAll(row, this::initialValue);
    Object[] values = new Object[columns.length];
    for (int i = 0; i < values.length; i++) {
      ColumnDef column = def.columns().get(columns[i]);
      values[i] = expressions[i] == null ? DEFAULT : expressions[i].eval(row, execution);
      // NULL for a NOT NULL column is left to AUTO_INCREMENT, triggers and the final check.
      if (expressions[i] != null && (values[i] != null || column.nullable())) {
        row[columns[i]] =
            StoreConversion.toColumn(values[i], column, session, rowNumber, forgiving());
        values[i] = new Converted(row[columns[i]]);
      }
    }
    return values;
  }

  private Object initialValue(int ordinal) {
    ColumnDef column = def.columns().get(ordinal);
    if (target.defaults()[ordinal] != null && !column.hasExpressionDefault()) {
      return stored(ordinal, DEFAULT, Execution.NO_ROW);
    }
    return column.nullable() || column.type().kind() == TypeKind.GEOMETRY
        ? null
        : ImplicitDefault.of(column.type());
  }

  private void countStored(int affectedRows) {
    affected += affectedRows;
    storedAny = true;
  }

  /** Expression defaults come last, because they can read the other columns. */
  private Object[] row(int[] columns, Object[] values, List<RowChange.Assignment> assignments) {
    Object[] given = new Object[def.columns().size()];
    Arrays.fill(given, DEFAULT);
    for (int i = 0; i < columns.length; i++) {
      given[columns[i]] = values[i];
    }
    Object[] row = new Object[given.length];
    for (int i = 0; i < row.length; i++) {
      if (!usesExpressionDefault(i, given)) {
        row[i] = isLeftToTriggers(i, given) ? null : stored(i, given[i], row);
      }
    }
    for (RowChange.Assignment assignment : assignments) {
      int column = assignment.column();
      given[column] = assignment.value().eval(row, execution);
      row[column] = stored(column, given[column], row);
    }
    for (int i = 0; i < row.length; i++) {
      if (usesExpressionDefault(i, given)) {
        target.rows().generated().computeBefore(i, row, execution, records, target.ignore());
        row[i] = stored(i, DEFAULT, row);
      }
    }
    if (writer.triggers().any()) {
      fireBeforeInsert(given, row);
    }
    return row;
  }

  /** BEFORE INSERT may supply a value that is missing or NULL, so NOT NULL is checked after it. */
  private boolean isLeftToTriggers(int column, Object[] given) {
    return writer.triggers().any()
        && (given[column] == null
            || (DEFAULT.equals(given[column]) && target.defaults()[column] == null));
  }

  /** A trigger sees 0 in an AUTO_INCREMENT column whose value is still to be generated. */
  private void fireBeforeInsert(Object[] given, Object[] row) {
    Object noId =
        autoIncrement >= 0 && row[autoIncrement] == null
            ? ImplicitDefault.of(def.columns().get(autoIncrement).type())
            : null;
    if (noId != null) {
      row[autoIncrement] = noId;
    }
    writer.fireBefore(Trigger.Point.BEFORE_INSERT, null, row);
    if (noId != null && noId.equals(row[autoIncrement])) {
      row[autoIncrement] = null;
    }
    for (int i = 0; i < row.length; i++) {
      if (row[i] == null) {
        row[i] = stored(i, isLeftToTriggers(i, given) ? given[i] : null, row);
      }
    }
  }

  private boolean usesExpressionDefault(int column, Object[] given) {
    return DEFAULT.equals(given[column]) && def.columns().get(column).hasExpressionDefault();
  }

  /** Returns null for the values that the {@link TableWriter} generates. */
  private Object stored(int column, Object value, Object[] row) {
    ColumnDef definition = def.columns().get(column);
    if (definition.generated()
        || (column == autoIncrement && (DEFAULT.equals(value) || value == null))) {
      return null;
    }
    if (value instanceof Converted converted) {
      return converted.value();
    }
    if (ZERO.equals(value)) {
      return definition.type().kind() == TypeKind.ENUM ? "" : ImplicitDefault.of(definition.type());
    }
    Object given = value;
    if (DEFAULT.equals(value)) {
      if (target.defaults()[column] != null) {
        given = target.defaults()[column].eval(row, execution);
      } else if (session.strictMode() && !target.ignore()) {
        throw SqlError.NO_DEFAULT_FOR_FIELD.with(definition.name());
      } else {
        if (records == 1) {
          session.warn(SqlError.NO_DEFAULT_FOR_FIELD, definition.name());
        }
        return definition.nullable() ? null : ImplicitDefault.of(definition.type());
      }
    }
    return StoreConversion.toColumn(given, definition, session, records, forgiving());
  }

  /** Of several rows none fails for a NULL when the mode is not strict. */
  private boolean forgiving() {
    return target.ignore() || (several && !session.strictMode());
  }

  /** Whether MySQL would turn the replacement into an update that changes nothing. */
  private boolean replacesItself(Row existing, Object[] row) {
    return !writer.triggers().any()
        && Arrays.deepEquals(existing.toArray(), row)
        && def.indexes().stream().filter(i -> i.unique() && !i.columns().isEmpty()).count() == 1
        && target.rows().engine().catalog().referencesTo(ObjectName.of(def)).isEmpty();
  }

  private boolean replace(Row existing, Object[] row) {
    if (writer.delete(existing) && !replacesItself(existing, row)) {
      duplicates++;
      affected++;
    }
    return true;
  }

  private boolean update(Row existing, Object[] row) {
    Object[] changed = existing.toArray();
    lastRow = changed;
    Object[] both = Arrays.copyOf(changed, row.length * 2 + extraFields.size());
    System.arraycopy(extraFields.toArray(), 0, both, row.length * 2, extraFields.size());
    System.arraycopy(row, 0, both, row.length, row.length);
    boolean adjusts = target.ignore() || (severalValueRows && !session.strictMode());
    Object[] assigned = target.onDuplicate().convertedValues(both, execution, records, adjusts);
    if (target.onDuplicate().set(assigned, changed)
        && target.onDuplicate().write(writer, existing, changed, session, target.ignore())) {
      countStored(2);
    } else if (session.countsFoundRows() && Arrays.deepEquals(existing.toArray(), changed)) {
      affected++;
    }
    return false;
  }
}
