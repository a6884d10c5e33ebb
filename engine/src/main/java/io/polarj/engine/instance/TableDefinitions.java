package io.polarj.engine.instance;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexKind;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Validates table definitions and creates modified copies of them. */
final class TableDefinitions {
  private static final int MAX_COLUMNS = 4096;
  private static final int MAX_INDEXES = 65;

  static final String AUTO_INCREMENT = "AUTO_INCREMENT";

  private TableDefinitions() {}

  /** The initial AUTO_INCREMENT value of a new table. The option is not stored with the table. */
  static long firstAutoIncrement(TableDef given) {
    String first = given.options().get(AUTO_INCREMENT);
    try {
      return first == null ? 1 : Long.parseUnsignedLong(first);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          "table " + given.name() + ": AUTO_INCREMENT = " + first, e);
    }
  }

  static TableDef withoutCounter(TableDef given) {
    if (!given.options().containsKey(AUTO_INCREMENT)) {
      return given;
    }
    Map<String, String> options = new LinkedHashMap<>(given.options());
    options.remove(AUTO_INCREMENT);
    return given.withOptions(options);
  }

  static void require(TableDef def) {
    if (def.columns().isEmpty() || def.columns().size() > MAX_COLUMNS) {
      throw new IllegalArgumentException(
          "table "
              + def.name()
              + " has "
              + def.columns().size()
              + " columns; the limits are 1 and "
              + MAX_COLUMNS);
    }
    if (def.indexes().isEmpty() || def.indexes().size() > MAX_INDEXES || !def.primary().primary()) {
      throw new IllegalArgumentException(
          "table " + def.name() + " needs a primary index first, and at most 64 secondary indexes");
    }
    Set<String> names = new HashSet<>();
    def.columns().forEach(column -> unique(names, "column", column.name()));
    names.clear();
    for (IndexDef index : def.indexes()) {
      unique(names, "index", index.name());
      if (index.primary() != (index == def.primary())
          || (index.columns().isEmpty() && !index.primary())) {
        throw new IllegalArgumentException(
            "secondary index "
                + index.name()
                + " of table "
                + def.name()
                + " is marked primary or has no columns");
      }
      for (IndexColumn part : index.columns()) {
        if (part.column() < 0 || part.column() >= def.columns().size()) {
          throw new IllegalArgumentException(
              "index " + index.name() + " has no column " + part.column());
        }
      }
      if (index.kind() == IndexKind.VECTOR) {
        requireVectorIndex(def, index);
      }
    }
  }

  private static void requireVectorIndex(TableDef def, IndexDef index) {
    if (Partitioning.of(def) != null) {
      throw new EngineException.NotSupported("a VECTOR index on a partitioned table");
    }
    ColumnDef column = def.columns().get(index.columns().getFirst().column());
    if (index.unique()
        || index.columns().size() > 1
        || column.type().kind() != TypeKind.VECTOR
        || column.nullable()) {
      throw new IllegalArgumentException(
          "index " + index.name() + " needs one VECTOR NOT NULL column, and cannot be unique");
    }
  }

  private static void unique(Set<String> names, String what, String name) {
    if (!names.add(name.toLowerCase(Locale.ROOT))) {
      throw new EngineException.AlreadyExists(what + " " + name);
    }
  }

  static IndexDef withId(IndexDef index, long id) {
    return new IndexDef(
        id, index.name(), index.primary(), index.unique(), index.columns(), index.options());
  }

  static TableDef with(TableDef def, long id, long version, List<IndexDef> indexes) {
    return new TableDef(
        id,
        version,
        def.schema(),
        def.name(),
        def.columns(),
        indexes,
        def.options(),
        def.constraints(),
        def.extensions());
  }

  static TableDef renamed(TableDef def, String schema, String name, long version) {
    return new TableDef(
        def.id(),
        version,
        schema,
        name,
        def.columns(),
        def.indexes(),
        def.options(),
        def.constraints(),
        def.extensions());
  }

  /** The table id in a file's name, or -1. */
  static long tableIdOf(String fileName) {
    if (!fileName.matches("t[0-9]{1,10}\\.pjt")) {
      return -1;
    }
    return Long.parseLong(fileName.substring(1, fileName.length() - 4));
  }
}
