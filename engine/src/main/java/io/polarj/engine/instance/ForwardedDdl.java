package io.polarj.engine.instance;

import io.polarj.engine.api.CatalogObjects;
import io.polarj.engine.api.DdlEngine;
import io.polarj.engine.api.DdlRequest;
import io.polarj.engine.api.Engine;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.RecycleBin;
import io.polarj.engine.api.TableChange;
import io.polarj.engine.api.TableRename;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.TableDef;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/** An engine with a separate DDL part, to which it forwards the DDL methods of {@link Engine}. */
@NullMarked
@SuppressWarnings("deprecation") // It replaces the deprecated defaults.
public interface ForwardedDdl extends Engine {
  @Override
  DdlEngine ddl();

  @Override
  default void createSchema(String schema, Collation collation, int waitSeconds) {
    ddl().createSchema(schema, collation, waitSeconds);
  }

  @Override
  default void alterSchema(String schema, Collation collation, int waitSeconds) {
    ddl().alterSchema(schema, collation, waitSeconds);
  }

  @Override
  default void dropSchema(String schema, int waitSeconds) {
    ddl().dropSchema(schema, waitSeconds);
  }

  @Override
  default void changeObjects(UnaryOperator<CatalogObjects> change, int waitSeconds) {
    ddl().changeObjects(change, waitSeconds);
  }

  @Override
  default TableDef createTable(TableDef definition, int waitSeconds) {
    return ddl().createTable(definition, waitSeconds);
  }

  @Override
  default void dropTable(String schema, String table, int waitSeconds) {
    ddl().dropTable(schema, table, waitSeconds);
  }

  @Override
  default void truncateTable(String schema, String table, int waitSeconds) {
    ddl().truncateTable(schema, table, waitSeconds);
  }

  @Override
  default void renameTables(List<TableRename> renames, int waitSeconds) {
    ddl().renameTables(renames, waitSeconds);
  }

  @Override
  default void alterTables(
      List<TableChange> changes, TableChange.Verifier verifier, int waitSeconds) {
    ddl().alterTables(changes, verifier, waitSeconds);
  }

  @Override
  default void exchangePartition(
      ObjectName table,
      int leaf,
      ObjectName other,
      Consumer<TableChange.Contents> check,
      int waitSeconds) {
    ddl().exchangePartition(table, leaf, other, check, waitSeconds);
  }

  @Override
  default <T> T runDdl(DdlRequest request, Supplier<T> statement) {
    return ddl().runDdl(request, statement);
  }

  @Override
  default void blockWriters(List<ObjectName> tables, int waitSeconds) {
    ddl().blockWriters(tables, waitSeconds);
  }

  @Override
  default void blockDdl(List<ObjectName> tables, int waitSeconds) {
    ddl().blockDdl(tables, waitSeconds);
  }

  @Override
  default void interruptDefinition(Thread thread) {
    ddl().interruptDefinition(thread);
  }

  @Override
  default boolean hasFreeRowVersion(TableDef table) {
    return ddl().hasFreeRowVersion(table);
  }

  @Override
  default boolean hasRowVersions(TableDef table) {
    return ddl().hasRowVersions(table);
  }

  @Override
  default RecycleBin recycleBin() {
    return ddl().recycleBin();
  }
}
