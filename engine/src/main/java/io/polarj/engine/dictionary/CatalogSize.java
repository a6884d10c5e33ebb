package io.polarj.engine.dictionary;

import io.polarj.engine.api.CatalogObjects;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.Constraint;
import io.polarj.engine.schema.TableDef;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Estimates the heap that definitions use. A table counts as open, because none is ever closed. */
@NullMarked
final class CatalogSize {
  private static final long TABLE_BYTES = 4096;
  private static final long PART_BYTES = 192;
  private static final long INDEX_BYTES = 512;
  private static final long STRING_BYTES = 48;
  private static final long OBJECT_BYTES = 1024;

  /** The stored text of an object, and its decoded form. */
  private static final long OBJECT_BYTES_PER_CHARACTER = 3;

  private CatalogSize() {}

  static long of(@Nullable StoredTable table) {
    if (table == null) {
      return 0;
    }
    TableDef def = table.def();
    long bytes = TABLE_BYTES + INDEX_BYTES * def.indexes().size();
    for (ColumnDef column : def.columns()) {
      bytes +=
          PART_BYTES
              + length(column.comment())
              + length(column.defaultSql())
              + length(column.generation());
      for (String member : column.type().members()) {
        bytes += STRING_BYTES + member.length();
      }
    }
    for (Constraint constraint : def.constraints()) {
      bytes += PART_BYTES + length(constraint);
    }
    for (String option : def.options().values()) {
      bytes += option.length();
    }
    return bytes;
  }

  /** The growth from one snapshot to the next, which may be negative. */
  static long growth(CatalogObjects before, CatalogObjects after) {
    return before.differences(after).stream()
        .mapToLong(key -> ofObject(after.definition(key)) - ofObject(before.definition(key)))
        .sum();
  }

  static long ofSchemas(int count) {
    return OBJECT_BYTES * count;
  }

  private static long ofObject(@Nullable String definition) {
    return definition == null ? 0 : OBJECT_BYTES + OBJECT_BYTES_PER_CHARACTER * definition.length();
  }

  private static long length(@Nullable Object part) {
    return part == null ? 0 : part.toString().length();
  }
}
