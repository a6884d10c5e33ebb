package io.polarj.engine;

import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.TableChange;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexStructure;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TableStorage;
import io.polarj.engine.schema.TypeKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;

/** The online DDL that {@link CrashCampaign} runs on the table of its writers. */
final class OnlineAlterations {
  /** The value of the added column in every row. */
  private static final long ADDED_VALUE = 7;

  private static final int COLUMNS = 4;
  private static final String INDEX = "online";

  private OnlineAlterations() {}

  /** Rebuilds or converts the table, or adds or drops a last column or a last index. */
  static TableChange next(TableDef table, Random random) {
    ObjectName name = ObjectName.of(table);
    return switch (random.nextInt(3)) {
      case 0 -> new TableChange(name, random.nextBoolean() ? table : converted(table), row -> row);
      case 1 -> new TableChange(name, toggleIndex(table, random.nextBoolean()), null);
      default -> toggleColumn(table);
    };
  }

  private static TableDef converted(TableDef table) {
    IndexStructure other =
        IndexStructure.of(table) == IndexStructure.LSM ? IndexStructure.BTREE : IndexStructure.LSM;
    return TableStorage.of(table).withStructure(other).applyTo(table);
  }

  private static TableDef toggleIndex(TableDef table, boolean unique) {
    List<IndexDef> indexes = new ArrayList<>(table.indexes());
    if (!indexes.removeIf(index -> index.name().equals(INDEX))) {
      List<IndexColumn> parts = List.of(new IndexColumn(1, 0, true), new IndexColumn(2, 0));
      indexes.add(new IndexDef(0, INDEX, false, unique, parts));
    }
    return table.withIndexes(indexes);
  }

  private static TableChange toggleColumn(TableDef table) {
    List<ColumnDef> columns = new ArrayList<>(table.columns().subList(0, COLUMNS));
    TableChange.Columns change = new TableChange.Columns(List.of(0, 1, 2, 3), Map.of());
    if (table.columns().size() == COLUMNS) {
      columns.add(ColumnDef.of("added", ColumnType.of(TypeKind.INT), false));
      change = new TableChange.Columns(List.of(0, 1, 2, 3, -1), Map.of(COLUMNS, ADDED_VALUE));
    }
    return new TableChange(ObjectName.of(table), table.withColumns(columns), null, change);
  }

  /** Extends a row to the table's current columns. */
  static Object[] complete(Object[] row, TableDef table) {
    Object[] values = Arrays.copyOf(row, table.columns().size());
    Arrays.fill(values, COLUMNS, values.length, ADDED_VALUE);
    return values;
  }

  /** The part of a definition that {@link #next} changes. */
  static NavigableMap<String, Long> shape(TableDef table) {
    return new TreeMap<>(
        Map.of(
            "columns",
            (long) table.columns().size(),
            "indexes",
            (long) table.indexes().size(),
            "structure",
            (long) IndexStructure.of(table).ordinal()));
  }
}
