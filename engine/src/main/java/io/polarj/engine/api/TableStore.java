package io.polarj.engine.api;

import io.polarj.engine.schema.TableDef;
import java.util.List;

/** The table DDL that an {@link Engine} and a session's temporary tables have in common. */
public interface TableStore {
  Catalog catalog();

  TableDef createTable(TableDef definition, int waitSeconds);

  void dropTable(String schema, String table, int waitSeconds);

  void truncateTable(String schema, String table, int waitSeconds);

  void blockWriters(List<ObjectName> tables, int waitSeconds);

  /** Blocks other DDL on these tables until the statement ends. */
  default void blockDdl(List<ObjectName> tables, int waitSeconds) {}

  /** Whether columns can be added to the table or dropped from it without a copy. */
  default boolean hasFreeRowVersion(TableDef table) {
    return false;
  }

  /** Whether columns were added or dropped instantly since the table was last rebuilt. */
  default boolean hasRowVersions(TableDef table) {
    return false;
  }

  void alterTables(List<TableChange> changes, TableChange.Verifier verifier, int waitSeconds);
}
