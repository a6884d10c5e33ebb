package io.polarj.sql.exec.statement;

import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.exec.write.TableWriter;
import io.polarj.sql.expr.convert.ImplicitDefault;
import io.polarj.sql.expr.convert.StoreConversion;
import io.polarj.sql.metadata.program.Trigger;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.session.Session;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * Builds the rows of one INSERT, one at a time. The steps follow MySQL's order, which decides the
 * error of a row with several faults:
 *
 * <ol>
 *   <li>the given values, in the order of the statement;
 *   <li>expression defaults and generated columns, which can read those values;
 *   <li>BEFORE INSERT triggers, which can replace a NULL or supply a missing value;
 *   <li>the check that every required column has a value.
 * </ol>
 *
 * <p>Used by one thread.
 */
final class NewRow {
  /** A marker for the keyword DEFAULT. */
  static final Object DEFAULT = new Object();

  /** Stands for the implicit default of the column's type, such as 0. */
  static final Object ZERO = new Object();

  /** A value as another server stores it, which is neither converted nor generated again. */
  record Copied(Object value) {}

  private enum State {
    OMITTED,
    GIVEN,
    AWAITS_ID,
    AWAITS_EXPRESSION_DEFAULT,
    /** Omitted, and without a default. */
    MISSING
  }

  private final InsertTarget target;
  private final List<ColumnDef> columns;
  private final TableWriter writer;
  private final Execution execution;
  private final Session session;
  private final int autoIncrement;
  private final boolean hasBeforeTrigger;
  private final boolean adjusts;
  private final State[] states;
  private final BitSet copied = new BitSet();
  private Object[] row;
  private int rowNumber;

  /** With {@code adjusts}, NULL for a NOT NULL column becomes the implicit default. */
  NewRow(InsertTarget target, TableWriter writer, Execution execution, boolean adjusts) {
    this.target = target;
    this.writer = writer;
    this.execution = execution;
    this.adjusts = adjusts;
    columns = target.table().columns();
    session = Session.of(execution);
    autoIncrement = target.table().autoIncrementColumn();
    hasBeforeTrigger = writer.triggers().any(Trigger.Point.BEFORE_INSERT);
    states = new State[columns.size()];
  }

  /** Starts a row in which the caller will {@link #set} the {@code given} columns. */
  void begin(int[] given) {
    rowNumber++;
    row = new Object[states.length];
    Arrays.fill(states, State.OMITTED);
    copied.clear();
    for (int column : given) {
      states[column] = State.GIVEN;
    }
    for (int column = 0; column < row.length; column++) {
      if (states[column] != State.OMITTED) {
        continue;
      }
      if (requiresValue(column)) {
        states[column] = State.MISSING;
        row[column] = hasBeforeTrigger ? null : placeholder(column);
      } else {
        set(column, DEFAULT);
      }
    }
  }

  /** Gives every column the value that an expression of VALUES sees before it is assigned. */
  void showDefaults() {
    for (int column = 0; column < row.length; column++) {
      boolean constant =
          target.defaults()[column] != null && !columns.get(column).hasExpressionDefault();
      if (states[column] != State.MISSING) {
        row[column] = constant ? defaultValue(column) : placeholder(column);
      }
    }
  }

  /** The values so far. */
  Object[] values() {
    return row;
  }

  void set(int column, Object value) {
    ColumnDef definition = columns.get(column);
    states[column] = State.GIVEN;
    if (value instanceof Copied(Object stored)) {
      row[column] = stored;
      copied.set(column);
      return;
    }
    if (definition.generated()) {
      return;
    }
    if (column == autoIncrement && (value == null || DEFAULT.equals(value))) {
      states[column] = State.AWAITS_ID;
    } else if (value == null
        && hasBeforeTrigger
        && !StoreConversion.storesNowForNull(definition, session)) {
      row[column] = null;
    } else if (ZERO.equals(value)) {
      row[column] = ImplicitDefault.ofNull(definition.type());
    } else if (!DEFAULT.equals(value)) {
      row[column] = converted(column, value);
    } else if (definition.hasExpressionDefault()) {
      states[column] = State.AWAITS_EXPRESSION_DEFAULT;
    } else if (requiresValue(column)) {
      row[column] = withoutDefault(column, true);
    } else {
      row[column] = defaultValue(column);
    }
  }

  /** Returns the finished row. Its AUTO_INCREMENT value may still have to be generated. */
  Object[] complete() {
    for (int column = 0; column < row.length; column++) {
      if (states[column] == State.AWAITS_ID) {
        row[column] = null;
      } else if (states[column] == State.AWAITS_EXPRESSION_DEFAULT) {
        target.rows().generated().computeBefore(column, row, execution, rowNumber, adjusts);
        row[column] = defaultValue(column);
      }
    }
    if (hasBeforeTrigger) {
      fireBeforeInsert();
    } else if (!copied.isEmpty()) {
      target.rows().generated().computeReplicated(null, row, copied, execution);
    } else {
      target.rows().generated().compute(row, execution, rowNumber, adjusts);
    }
    for (int column = 0; column < row.length; column++) {
      if (states[column] == State.MISSING) {
        row[column] = withoutDefault(column, rowNumber == 1);
      }
    }
    return row;
  }

  /** A trigger sees 0 in an AUTO_INCREMENT column whose value is still to be generated. */
  private void fireBeforeInsert() {
    Object noId =
        autoIncrement >= 0 && row[autoIncrement] == null ? placeholder(autoIncrement) : null;
    if (noId != null) {
      row[autoIncrement] = noId;
    }
    writer.fireBefore(Trigger.Point.BEFORE_INSERT, null, row);
    if (noId != null && noId.equals(row[autoIncrement])) {
      row[autoIncrement] = null;
    }
    for (int column = 0; column < row.length; column++) {
      if (row[column] != null) {
        states[column] = State.GIVEN;
      } else if (states[column] == State.MISSING) {
        row[column] = placeholder(column);
      } else if (column != autoIncrement && !columns.get(column).generated()) {
        row[column] = converted(column, null);
      }
    }
    target.rows().generated().compute(row, execution, rowNumber, adjusts);
  }

  private boolean requiresValue(int column) {
    return target.defaults()[column] == null
        && column != autoIncrement
        && !columns.get(column).generated();
  }

  private Object defaultValue(int column) {
    return converted(column, target.defaults()[column].eval(row, execution));
  }

  private Object converted(int column, Object value) {
    return StoreConversion.toColumn(value, columns.get(column), session, rowNumber, adjusts);
  }

  private Object withoutDefault(int column, boolean warns) {
    ColumnDef definition = columns.get(column);
    boolean hasNoImplicitDefault =
        definition.type().kind() == TypeKind.GEOMETRY && !definition.nullable();
    if (hasNoImplicitDefault || (session.strictMode() && !target.ignore())) {
      throw SqlError.NO_DEFAULT_FOR_FIELD.with(definition.name());
    }
    if (warns) {
      session.warnings().warn(SqlError.NO_DEFAULT_FOR_FIELD, definition.name());
    }
    return definition.nullable() ? null : ImplicitDefault.of(definition.type());
  }

  /** What other expressions read from a column that has no value yet. */
  private Object placeholder(int column) {
    ColumnDef definition = columns.get(column);
    return definition.nullable() || definition.type().kind() == TypeKind.GEOMETRY
        ? null
        : ImplicitDefault.of(definition.type());
  }
}
