package io.polarj.sql.exec.write;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.Reference;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.catalog.text.ForeignKeyText;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.session.Session;
import io.polarj.sql.spill.SpillList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Checks one side of a foreign key after FLASHBACK TABLE has changed all its tables. It collects
 * the key values that a child gains or a parent loses: only those can have become orphans.
 */
@NullMarked
final class DeferredKeyCheck {
  private enum Side {
    CHILD,
    PARENT
  }

  private final Reference reference;
  private final Side side;
  private final KeyColumns columns;
  private final SpillList<Object[]> keys;

  private DeferredKeyCheck(TableDef table, Reference reference, Side side, Execution execution) {
    this.reference = reference;
    this.side = side;
    columns =
        new KeyColumns(
            table,
            side == Side.CHILD ? reference.key().columns() : reference.key().parentColumns());
    keys = SpillList.ofRows(execution.memory());
  }

  /** The checks of all foreign keys from and to the table. */
  static List<DeferredKeyCheck> of(TableDef table, Engine engine, Execution execution) {
    return Stream.concat(
            Reference.declaredBy(Stream.of(table)).stream()
                .map(key -> new DeferredKeyCheck(table, key, Side.CHILD, execution)),
            engine.catalog().referencesTo(ObjectName.of(table)).stream()
                .map(key -> new DeferredKeyCheck(table, key, Side.PARENT, execution)))
        .toList();
  }

  /** Records a change. Null stands for a row that does not exist. */
  void changed(@Nullable Row before, @Nullable Row after) {
    Object[] lost = before == null ? null : columns.of(before::get);
    Object[] gained = after == null ? null : columns.of(after::get);
    Object[] key = side == Side.CHILD ? gained : lost;
    if (key != null && !Arrays.deepEquals(lost, gained)) {
      keys.add(key);
    }
  }

  /** Throws if a recorded value has a child and no parent. Locks rows as {@link RowStore} does. */
  void verify(Engine engine, Execution execution) {
    Transaction transaction = execution.transaction();
    Table child =
        engine.openTable(transaction, reference.child().schema(), reference.child().name());
    KeyColumns children = new KeyColumns(child.def(), reference.key().columns());
    ParentCheck parents = new ParentCheck(engine, transaction, reference);
    try (keys) {
      for (int i = 0; i < keys.size(); i++) {
        execution.tick();
        Object[] key = keys.get(i);
        if (!parents.lockKey(key) && children.lockIfPresent(child, transaction, key)) {
          throw violation(Session.of(execution));
        }
      }
    }
  }

  private SqlException violation(Session session) {
    SqlError error = side == Side.CHILD ? SqlError.NO_REFERENCED_ROW : SqlError.ROW_IS_REFERENCED;
    return new SqlException(
        error,
        error.with(ForeignKeyText.describe(reference, session)).getMessage()
            + ". Flash back both tables in one statement");
  }
}
