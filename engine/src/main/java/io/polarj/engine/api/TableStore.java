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

  void alterTables(List<TableChange> changes, TableChange.Verifier verifier, int waitSeconds);
}
