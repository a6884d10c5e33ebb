package io.polarj.sql.exec.statement;

import io.polarj.engine.api.Row;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.exec.write.TableWriter;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.convert.StoreConversion;
import io.polarj.sql.metadata.program.TableTriggers;
import io.polarj.sql.metadata.program.Trigger;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.session.Session;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * The SET list of UPDATE or ON DUPLICATE KEY UPDATE. Assignments run from left to right, and each
 * sees the earlier ones. ON UPDATE CURRENT_TIMESTAMP is then applied if a value changed. The
 * table's columns start at {@code offset} in the row that the expressions read. Immutable.
 */
record RowChange(TableDef table, int offset, List<Assignment> assignments) {
  /**
   * {@code column = value}.
   *
   * @param toItself whether the value is the column, which is then not validated again
   */
  record Assignment(int column, Expr value, boolean toItself) {
    private Assignment zeroIfNull() {
      return new Assignment(
          column,
          (row, context) -> Objects.requireNonNullElse(value.eval(row, context), 0L),
          toItself);
    }
  }

  /** Whether any of the given key columns is assigned. */
  boolean touches(List<Integer> columns) {
    return assignments.stream().anyMatch(a -> columns.contains(a.column()));
  }

  /** In ON DUPLICATE KEY UPDATE, MySQL stores 0 for a NULL in the AUTO_INCREMENT column. */
  RowChange onDuplicateKey() {
    return new RowChange(
        table,
        offset,
        assignments.stream()
            .map(a -> a.column() == table.autoIncrementColumn() ? a.zeroIfNull() : a)
            .toList());
  }

  /** Whether one of the columns can change without being assigned. */
  boolean stamps(List<Integer> columns) {
    return columns.stream()
        .anyMatch(c -> table.columns().get(c).onUpdateNow() || table.columns().get(c).generated());
  }

  /**
   * Evaluates the assignments over {@code row}, and writes each value to both {@code row} and
   * {@code stored}, the table's own columns. Returns whether {@link #write} must be called. With
   * {@code ignore}, invalid values are adjusted with a warning.
   */
  boolean apply(Object[] row, Object[] stored, Execution execution, int rowNumber, boolean ignore) {
    return set(values(row, execution, rowNumber, ignore), stored);
  }

  /** The first half of {@link #apply}: a value for each assignment. */
  Object[] values(Object[] row, Execution execution, int rowNumber, boolean ignore) {
    return convertedValues(row, execution, rowNumber, ignore || !execution.session().strictMode());
  }

  /** Unless {@code adjusts} is set, NULL for a NOT NULL column is an error in any sql_mode. */
  Object[] convertedValues(Object[] row, Execution execution, int rowNumber, boolean adjusts) {
    Session session = Session.of(execution);
    Object[] values = new Object[assignments.size()];
    for (int i = 0; i < values.length; i++) {
      Assignment assignment = assignments.get(i);
      if (assignment.toItself()) {
        values[i] = row[offset + assignment.column()];
        continue;
      }
      ColumnDef column = table.columns().get(assignment.column());
      values[i] =
          StoreConversion.toColumn(
              assignment.value().eval(row, execution),
              hasBeforeTrigger() && !StoreConversion.storesNowForNull(column, session)
                  ? column.withNullable(true)
                  : column,
              session,
              rowNumber,
              adjusts);
      row[offset + assignment.column()] = values[i];
    }
    return values;
  }

  /** The second half of {@link #apply}. */
  boolean set(Object[] values, Object[] stored) {
    Object[] before = stored.clone();
    for (int i = 0; i < values.length; i++) {
      stored[assignments.get(i).column()] = values[i];
    }
    for (Assignment assignment : assignments) {
      if (!same(before[assignment.column()], stored[assignment.column()])) {
        return true;
      }
    }
    return actsOnUnchangedRows();
  }

  /** Whether the table has triggers or generated columns. */
  boolean actsOnUnchangedRows() {
    return hasTriggers() || table.columns().stream().anyMatch(ColumnDef::generated);
  }

  private boolean hasTriggers() {
    return !TableTriggers.of(table).all().isEmpty();
  }

  boolean hasBeforeTrigger() {
    return !TableTriggers.of(table).at(Trigger.Point.BEFORE_UPDATE).isEmpty();
  }

  /**
   * Writes the row if it has changed. Triggers also fire for an unchanged row, and NOT NULL is
   * checked after BEFORE UPDATE.
   */
  boolean write(TableWriter writer, Row current, Object[] row, Session session, boolean ignore) {
    return writeAdjusting(writer, current, row, session, ignore || !session.strictMode());
  }

  /** Unless {@code adjusts} is set, NULL for a NOT NULL column is an error in any sql_mode. */
  boolean writeAdjusting(
      TableWriter writer, Row current, Object[] row, Session session, boolean adjusts) {
    boolean mayBeUnchanged = writer.triggers().any() || writer.hasGeneratedColumns();
    // A change that only a trigger makes does not set ON UPDATE CURRENT_TIMESTAMP.
    if (!mayBeUnchanged || differs(current, row)) {
      stamp(current, row, session);
    }
    if (writer.triggers().any()) {
      writer.fireBefore(Trigger.Point.BEFORE_UPDATE, current, row);
      for (int i = 0; i < row.length; i++) {
        if (row[i] == null && !table.columns().get(i).generated()) {
          row[i] = StoreConversion.toColumn(null, table.columns().get(i), session, 1, adjusts);
        }
      }
    }
    writer.updateGeneratedColumns(current, row, this::assigned, adjusts);
    if (mayBeUnchanged && !differs(current, row)) {
      writer.triggers().fire(Trigger.Point.AFTER_UPDATE, current, row);
      return false;
    }
    return writer.update(current, row);
  }

  private static boolean differs(Row current, Object[] row) {
    return !Arrays.deepEquals(current.toArray(), row);
  }

  private void stamp(Row current, Object[] stored, Session session) {
    for (int i = 0; i < stored.length; i++) {
      ColumnDef column = table.columns().get(i);
      if (column.onUpdateNow() && !assigned(i) && same(current.get(i), stored[i])) {
        stored[i] = now(column, session);
      }
    }
  }

  private boolean assigned(int column) {
    return assignments.stream().anyMatch(a -> a.column() == column);
  }

  @SuppressWarnings("JavaLocalDateTimeGetNano") // The seconds are handled separately.
  static LocalDateTime now(ColumnDef column, Session session) {
    ZoneId zone = column.type().kind() == TypeKind.TIMESTAMP ? ZoneOffset.UTC : session.timeZone();
    LocalDateTime now = LocalDateTime.ofInstant(session.statementTime(), zone);
    int unit = 1_000_000_000;
    for (int i = 0; i < column.type().scale(); i++) {
      unit /= 10;
    }
    return now.withNano(now.getNano() / unit * unit);
  }

  static boolean same(Object a, Object b) {
    return (a instanceof byte[] x && b instanceof byte[] y)
        ? Arrays.equals(x, y)
        : Objects.equals(a, b);
  }
}
