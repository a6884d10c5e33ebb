package io.polarj.verify.operator;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The IDs in each table of a database after a statement. Immutable. */
@NullMarked
record Rows(Map<String, List<Long>> tables, @Nullable Rows previous) {
  static final String SCHEMA = "s";
  static final Rows EMPTY = new Rows(Map.of(), null);

  /** Null drops the table. */
  Rows with(String table, @Nullable List<Long> ids) {
    Map<String, List<Long>> changed = new TreeMap<>(tables);
    changed.compute(table, (_, _) -> ids);
    return new Rows(changed, this);
  }

  /** Whether this database has had those rows at some time. */
  boolean follows(Rows other) {
    return tables.equals(other.tables) || (previous != null && previous.follows(other));
  }

  @Override
  public String toString() {
    return tables.toString();
  }
}
