package io.polarj.sql.exec.statement;

import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.Row;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.exec.write.TableWriter;
import io.polarj.sql.exec.write.TableWriter.Resolution;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.metadata.program.Trigger;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.parse.ast.Statement.InsertMode;
import io.polarj.sql.session.Session;
import java.util.Arrays;
import java.util.List;

/**
 * One execution of INSERT or REPLACE: writes rows, resolves duplicate keys and counts rows as MySQL
 * does. Used by one thread.
 */
final class InsertRun implements AutoCloseable {
  private final InsertTarget target;
  private final TableDef def;
  private final TableWriter writer;
  private final NewRow newRow;
  private final RowChange onDuplicate;
  private final TableWriter.ConflictHandler onConflict;
  private final Execution execution;
  private final Session session;
  private final int autoIncrement;
  private final boolean severalValueRows;

  /** The fields of the source row that only ON DUPLICATE KEY UPDATE reads. */
  private List<Object> extraFields = List.of();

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
    this.session = Session.of(execution);
    this.autoIncrement = def.autoIncrementColumn();
    boolean several = rowsExpected != 1;
    // Outside strict mode, only a single row of VALUES fails for a NULL.
    onDuplicate = target.onDuplicate() == null ? null : target.onDuplicate().onDuplicateKey();
    newRow =
        new NewRow(
            target, writer, execution, target.ignore() || (several && !session.strictMode()));
    this.severalValueRows = rowsExpected > 1;
    if (target.mode() == InsertMode.REPLACE) {
      onConflict = replacesInPlace() ? this::overwrite : this::deleteExisting;
    } else {
      onConflict = target.onDuplicate() == null ? null : this::update;
    }
    if (several) {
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
    if (session.counters().lastInsertIdOverridden()) {
      return session.counters().lastInsertId();
    }
    return (storedAny && autoIncrement >= 0 && lastRow[autoIncrement] instanceof Number id)
        ? id.longValue()
        : 0;
  }

  void finish() {
    int lateDuplicates = writer.finish();
    duplicates += lateDuplicates;
    affected -= lateDuplicates;
  }

  /** Sets LAST_INSERT_ID(). As in MySQL, a statement that fails at a later row sets it too. */
  @Override
  public void close() {
    if (writer.firstGeneratedId() != 0) {
      session.counters().lastInsertId(writer.firstGeneratedId());
    }
  }

  /** Inserts a row of these values for the target columns; the others get their defaults. */
  void insert(int[] columns, Object[] values) {
    insert(columns, values, List.of());
  }

  /** {@code assignments} are the SET list of LOAD DATA, which reads the new row. */
  void insert(int[] columns, Object[] values, List<RowChange.Assignment> assignments) {
    extraFields = Arrays.asList(values).subList(columns.length, values.length);
    newRow.begin(columns);
    for (int i = 0; i < columns.length; i++) {
      newRow.set(columns[i], values[i]);
    }
    for (RowChange.Assignment assignment : assignments) {
      newRow.set(assignment.column(), assignment.value().eval(newRow.values(), execution));
    }
    write();
  }

  /** Inserts a row of VALUES, which is evaluated from left to right. Null stands for DEFAULT. */
  void insertValues(int[] columns, Expr[] expressions, boolean readsNewRow) {
    newRow.begin(columns);
    if (readsNewRow) {
      newRow.showDefaults();
    }
    for (int i = 0; i < columns.length; i++) {
      Expr value = expressions[i];
      newRow.set(
          columns[i], value == null ? NewRow.DEFAULT : value.eval(newRow.values(), execution));
    }
    write();
  }

  private void write() {
    records++;
    lastRow = newRow.complete();
    if (writer.insert(lastRow, onConflict)) {
      countStored(1);
    } else {
      duplicates++;
    }
  }

  private void countStored(int affectedRows) {
    affected += affectedRows;
    storedAny = true;
  }

  /** Whether MySQL would turn a replacement into an update. */
  private boolean replacesInPlace() {
    return !writer.triggers().any(Trigger.Point.BEFORE_DELETE)
        && !writer.triggers().any(Trigger.Point.AFTER_DELETE)
        && def.indexes().stream().filter(i -> i.unique() && !i.columns().isEmpty()).count() == 1
        && target.rows().engine().catalog().referencesTo(ObjectName.of(def)).isEmpty();
  }

  private boolean adjustsOnConflict() {
    return target.ignore() || (severalValueRows && !session.strictMode());
  }

  /**
   * As in MySQL, a generated NULL that an insert would have adjusted can fail a conflicting row.
   */
  private void validateGeneratedColumns(Object[] row) {
    if (!session.strictMode() && !adjustsOnConflict()) {
      target.rows().generated().compute(row, execution, records, false);
    }
  }

  private Resolution overwrite(Row existing, Object[] row) {
    writer.reserveId(row);
    validateGeneratedColumns(row);
    if (!Arrays.deepEquals(existing.toArray(), row)) {
      writer.overwrite(existing, row);
      duplicates++;
      affected++;
    }
    return Resolution.STORED;
  }

  private Resolution deleteExisting(Row existing, Object[] row) {
    writer.reserveId(row);
    validateGeneratedColumns(row);
    if (writer.delete(existing)) {
      duplicates++;
      affected++;
    }
    return Resolution.RETRIED;
  }

  private Resolution update(Row existing, Object[] row) {
    validateGeneratedColumns(row);
    Object[] changed = existing.toArray();
    lastRow = changed;
    Object[] both = Arrays.copyOf(changed, row.length * 2 + extraFields.size());
    System.arraycopy(extraFields.toArray(), 0, both, row.length * 2, extraFields.size());
    System.arraycopy(row, 0, both, row.length, row.length);
    boolean adjusts = adjustsOnConflict();
    Object[] assigned = onDuplicate.convertedValues(both, execution, records, adjusts);
    boolean writes = onDuplicate.set(assigned, changed);
    boolean changedBySet = !Arrays.deepEquals(existing.toArray(), changed);
    if (writes && onDuplicate.writeAdjusting(writer, existing, changed, session, adjusts)) {
      countStored(2);
    } else if ((changedBySet || session.counters().countsFoundRows())
        && Arrays.deepEquals(existing.toArray(), changed)) {
      // MySQL also counts a row whose change a trigger has reverted.
      affected++;
    }
    return Resolution.DISCARDED;
  }
}
