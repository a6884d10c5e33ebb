package io.polarj.sql.exec.write;

import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;

/** The columns of a foreign key in its child table or in its parent table. Immutable. */
public final class KeyColumns {
  private final TableDef table;
  private final int[] columns;

  public KeyColumns(TableDef table, List<String> names) {
    this.table = table;
    columns = table.ordinals(names);
  }

  /** The index for lookups. DDL guarantees one on each side of a foreign key. */
  public IndexDef index() {
    return table.indexStartingWith(columns);
  }

  /** The key of a row, or null if any part is NULL: such a key matches no row. */
  public Object[] of(IntFunction<Object> row) {
    Object[] key = new Object[columns.length];
    for (int i = 0; i < key.length; i++) {
      key[i] = row.apply(columns[i]);
      if (key[i] == null) {
        return null;
      }
    }
    return key;
  }

  /** Whether the index can be searched for a key of the other side, whose ENUMs may differ. */
  public boolean canMatch(Object[] key) {
    for (int i = 0; i < key.length; i++) {
      ColumnDef column = table.columns().get(columns[i]);
      if (column.type().kind() == TypeKind.ENUM && !fits(key[i], column)) {
        return false;
      }
    }
    return true;
  }

  /** Whether a row has this key. Leaves a shared lock on its index record, or on the gap. */
  boolean lockIfPresent(Table rows, Transaction transaction, Object[] key) {
    if (!canMatch(key)) {
      return false;
    }
    try (RowCursor cursor =
        rows.scan(
            transaction,
            index(),
            KeyRange.prefix(key),
            false,
            true,
            ReadMode.FOR_SHARE.deferringLongValues())) {
      cursor.lockRowsWithoutGaps();
      return cursor.next() != null;
    }
  }

  boolean differ(Row before, Object[] after) {
    return differ(columns, before, after);
  }

  /** Compares exactly, not by collation: a change of letter case cascades. */
  static boolean differ(int[] columns, Row before, Object[] after) {
    for (int column : columns) {
      if (!Objects.deepEquals(before.get(column), after[column])) {
        return true;
      }
    }
    return false;
  }

  void setNull(Object[] row) {
    for (int column : columns) {
      row[column] = null;
    }
  }

  /** Copies the changed parts of a parent's key to a child. Returns false if one does not fit. */
  boolean copyChanges(KeyColumns parent, Row before, Object[] after, Object[] child) {
    for (int i = 0; i < columns.length; i++) {
      Object value = after[parent.columns[i]];
      if (!Objects.deepEquals(before.get(parent.columns[i]), value)) {
        if (!fits(value, table.columns().get(columns[i]))) {
          return false;
        }
        child[columns[i]] = value;
      }
    }
    return true;
  }

  /** Whether the column can store the value unchanged. */
  private static boolean fits(Object value, ColumnDef column) {
    ColumnType type = column.type();
    return switch (value) {
      case null -> column.nullable();
      case byte[] bytes ->
          type.kind() == TypeKind.BINARY
              ? bytes.length == type.length()
              : bytes.length <= type.length();
      case String text ->
          switch (type.kind()) {
            case ENUM -> text.isEmpty() || type.members().contains(text);
            case CHAR -> text.codePoints().count() <= type.length() && !text.endsWith(" ");
            case VARCHAR -> text.codePoints().count() <= type.length();
            default -> true;
          };
      default -> true;
    };
  }
}
