package io.polarj.engine.schema;

import io.polarj.platform.FormatLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Chooses the key format of new indexes, and tracks which indexes still hold sort keys of version
 * 1, whose weights only approximate MySQL's.
 *
 * <p>The key version is part of a column's collation. A column keeps its outdated collation for as
 * long as an index contains it, and every comparison of the column uses that collation. Index
 * lookups, table scans and unique checks therefore always agree.
 */
public final class KeyVersions {
  private KeyVersions() {}

  /**
   * The definition with which a new index is created. Extended keys need format level 0.3, and
   * differ only for dates and strings. Below level 0.5, a SPATIAL index stays empty.
   */
  public static IndexDef created(TableDef table, IndexDef index, FormatLevel level) {
    boolean extended =
        level.atLeast(FormatLevel.V0_3)
            && !index.kind().isSearch()
            && index.columns().stream()
                .anyMatch(part -> hasExtendedForm(table.columns().get(part.column()).type()));
    CellGrid grid = level.atLeast(FormatLevel.V0_5) ? index.options().grid() : CellGrid.NONE;
    return index.withOptions(index.options().withExtendedKeys(extended).withGrid(grid));
  }

  /** A new definition for the tree of an existing index, whose keys keep their format. */
  public static IndexDef like(IndexDef existing, IndexDef index) {
    IndexOptions kept = existing.options();
    return index.withOptions(
        index
            .options()
            .withExtendedKeys(kept.extendedKeys())
            .withGrid(kept.grid())
            .withVector(kept.vector()));
  }

  private static boolean hasExtendedForm(ColumnType type) {
    return switch (type.kind()) {
      case DATE, DATETIME, CHAR, VARCHAR, TINYTEXT, TEXT, MEDIUMTEXT, LONGTEXT -> true;
      case BINARY, VARBINARY, TINYBLOB, BLOB, MEDIUMBLOB, LONGBLOB -> true;
      default -> false;
    };
  }

  /** The indexes on a column with an outdated collation. */
  public static List<IndexDef> outdatedIndexes(TableDef table) {
    return table.indexes().stream()
        .filter(index ->
            index.columns().stream()
                .anyMatch(
                    part -> table.columns().get(part.column()).type().collation().isOutdated()))
        .toList();
  }

  /** Upgrades every column, for a table whose indexes are about to be built. */
  public static TableDef upgradeAll(TableDef table) {
    return upgrade(table, column -> true);
  }

  /** Upgrades the columns whose sort keys are in no index. */
  public static TableDef upgradeUnindexed(TableDef table) {
    return upgrade(table, column -> !hasSortKeys(table, column));
  }

  private static boolean hasSortKeys(TableDef table, int column) {
    TypeKind kind = table.columns().get(column).type().kind();
    return kind != TypeKind.ENUM
        && kind != TypeKind.SET
        && table.indexes().stream()
            .flatMap(index -> index.columns().stream())
            .anyMatch(part -> part.column() == column);
  }

  private static TableDef upgrade(TableDef table, IntPredicate eligible) {
    List<ColumnDef> columns = new ArrayList<>(table.columns());
    for (int i = 0; i < columns.size(); i++) {
      ColumnType type = columns.get(i).type();
      if (type.collation().isOutdated() && eligible.test(i)) {
        columns.set(i, columns.get(i).withType(type.withCollation(type.collation().current())));
      }
    }
    return table.withColumns(columns);
  }
}
