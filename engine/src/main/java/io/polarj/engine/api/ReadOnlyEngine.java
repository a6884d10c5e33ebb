package io.polarj.engine.api;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.TableDef;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** The engine of a replica, which refuses all DDL with {@code ReadOnly}. */
@SuppressWarnings("deprecation") // It replaces the deprecated defaults.
public interface ReadOnlyEngine extends Engine {
  /** The error for a write on a replica. */
  static EngineException.ReadOnly refused() {
    return new EngineException.ReadOnly("this node is a replica; write on the primary");
  }

  @Override
  default boolean readOnly() {
    return true;
  }

  @Override
  default void createSchema(String schema, Collation collation, int waitSeconds) {
    throw refused();
  }

  @Override
  default void alterSchema(String schema, Collation collation, int waitSeconds) {
    throw refused();
  }

  @Override
  default void dropSchema(String schema, int waitSeconds) {
    throw refused();
  }

  @Override
  default TableDef createTable(TableDef definition, int waitSeconds) {
    throw refused();
  }

  @Override
  default void dropTable(String schema, String table, int waitSeconds) {
    throw refused();
  }

  @Override
  default void truncateTable(String schema, String table, int waitSeconds) {
    throw refused();
  }

  @Override
  default void renameTables(List<TableRename> renames, int waitSeconds) {
    throw refused();
  }

  @Override
  default void alterTables(
      List<TableChange> changes, TableChange.Verifier verifier, int waitSeconds) {
    throw refused();
  }

  @Override
  default void changeObjects(UnaryOperator<CatalogObjects> change, int waitSeconds) {
    throw refused();
  }

  /** Needs no locks, because the statement can change only temporary tables. */
  @Override
  default <T> T runDdl(DdlRequest request, Supplier<T> statement) {
    return statement.get();
  }

  @Override
  default void blockWriters(List<ObjectName> tables, int waitSeconds) {
    throw refused();
  }

  @Override
  default void blockDdl(List<ObjectName> tables, int waitSeconds) {
    throw refused();
  }
}
