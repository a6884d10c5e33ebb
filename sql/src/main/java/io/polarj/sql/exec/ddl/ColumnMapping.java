package io.polarj.sql.exec.ddl;

import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TableDef;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Relates the columns of a table before and after ALTER TABLE.
 *
 * @param sources the old ordinal of each new column, or -1 for an added column
 */
record ColumnMapping(TableDef before, TableDef after, List<Integer> sources) {
  /** The new definition of an old column, or null if the column is dropped. */
  ColumnDef successor(String oldName) {
    int ordinal = sources.indexOf(before.column(oldName));
    return ordinal < 0 ? null : after.columns().get(ordinal);
  }

  boolean renamesColumns() {
    return before.columns().stream()
        .map(ColumnDef::name)
        .anyMatch(name -> successor(name) != null && !successor(name).name().equals(name));
  }

  /** Whether the stored rows remain valid as they are. */
  boolean keepsRows() {
    return sources.size() == before.columns().size()
        && before.primary().columns().equals(after.primary().columns())
        && !addsAutoIncrement()
        && IntStream.range(0, sources.size()).allMatch(this::keepsFormat);
  }

  private boolean keepsFormat(int ordinal) {
    ColumnDef old = before.columns().get(ordinal);
    ColumnDef column = after.columns().get(ordinal);
    return sources.get(ordinal) == ordinal
        && old.type().equals(column.type())
        && old.nullable() == column.nullable()
        && (!column.generated() || column.generation().equals(old.generation()));
  }

  boolean addsAutoIncrement() {
    int ordinal = after.autoIncrementColumn();
    return ordinal >= 0
        && (sources.get(ordinal) < 0 || sources.get(ordinal) != before.autoIncrementColumn());
  }

  /** Whether converting a column that is not dropped could change one of its values. */
  boolean mayChangeValues(String oldName, boolean strict) {
    ColumnDef old = before.columns().get(before.column(oldName));
    ColumnDef column = successor(oldName);
    return (column.autoIncrement() && !old.autoIncrement())
        || (column.generated() && !column.generation().equals(old.generation()))
        || (!strict && old.nullable() && !column.nullable())
        || !includes(column.type(), old.type());
  }

  private static boolean includes(ColumnType wide, ColumnType narrow) {
    return wide.kind() == narrow.kind()
        && wide.unsigned() == narrow.unsigned()
        && wide.scale() == narrow.scale()
        && wide.collation().current() == narrow.collation().current()
        && switch (wide.kind()) {
          case TINYINT, SMALLINT, MEDIUMINT, INT, BIGINT -> true;
          case VARCHAR, VARBINARY -> wide.length() >= narrow.length();
          case ENUM, SET -> Collections.indexOfSubList(wide.members(), narrow.members()) == 0;
          default -> wide.length() == narrow.length();
        };
  }
}
