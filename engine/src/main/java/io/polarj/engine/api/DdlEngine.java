package io.polarj.engine.api;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/** The part of an {@link Engine} that changes schemas, tables and catalog objects. Thread-safe. */
@NullMarked
public interface DdlEngine extends EngineInfo, TableStore {
  /** The lock wait timeout of the methods that take none. */
  int DEFAULT_LOCK_WAIT_SECONDS = 50;

  /** The original name of {@link #DEFAULT_LOCK_WAIT_SECONDS}. */
  int USUAL_WAIT_SECONDS = DEFAULT_LOCK_WAIT_SECONDS;

  /**
   * Creates a schema with a default collation for its tables.
   *
   * <p>Every DDL method locks the objects that it changes exclusively, and waits at most {@code
   * waitSeconds} for each metadata lock. Its change is atomic, and durable on return.
   */
  void createSchema(String schema, Collation collation, int waitSeconds);

  default void createSchema(String schema) {
    createSchema(schema, Collation.UTF8MB4_0900_AI_CI, DEFAULT_LOCK_WAIT_SECONDS);
  }

  /** Changes the default collation for tables created from now on. Throws {@code NoSuchSchema}. */
  default void alterSchema(String schema, Collation collation, int waitSeconds) {
    throw new EngineException.NotSupported("ALTER DATABASE");
  }

  /**
   * Changes any number of catalog objects atomically. The function gets the current objects while
   * other dictionary changes are excluded, so it must not block. If it throws, nothing changes.
   */
  default void changeObjects(UnaryOperator<CatalogObjects> change, int waitSeconds) {
    throw new EngineException.NotSupported("views, routines, triggers and accounts");
  }

  /** Drops the schema with its tables and catalog objects. */
  void dropSchema(String schema, int waitSeconds);

  /**
   * Creates a table. The engine assigns the ids and the version, and ignores those in the
   * definition. Throws {@code AlreadyExists}.
   */
  @Override
  TableDef createTable(TableDef definition, int waitSeconds);

  default TableDef createTable(TableDef definition) {
    return createTable(definition, DEFAULT_LOCK_WAIT_SECONDS);
  }

  /** Shorthand for {@link #renameTables} with one step. */
  default void renameTable(
      String schema, String table, String newSchema, String newTable, int waitSeconds) {
    ObjectName from = new ObjectName(schema, table);
    renameTables(List.of(new TableRename(from, new ObjectName(newSchema, newTable))), waitSeconds);
  }

  /** Applies the renames in order as one atomic change: no node sees an intermediate state. */
  default void renameTables(List<TableRename> renames, int waitSeconds) {
    throw new EngineException.NotSupported("renaming several tables atomically");
  }

  /**
   * Runs a DDL statement under the requested metadata locks, so that the definitions it reads stay
   * current. The DDL methods that it calls on this thread upgrade these locks and follow the
   * request's limits. All locks are held until it returns. A nested call adds more locks.
   */
  <T> T runDdl(DdlRequest request, Supplier<T> statement);

  /**
   * Locks writers and other DDL out of these tables until the enclosing {@link #runDdl} returns.
   */
  @Override
  void blockWriters(List<ObjectName> tables, int waitSeconds);

  @Override
  void blockDdl(List<ObjectName> tables, int waitSeconds);

  /**
   * Changes several tables atomically. They stay writable while rows are copied or indexed, unless
   * the caller has blocked the writers, and readable while rows are verified. After an exception,
   * including {@code DuplicateKey}, all tables are unchanged.
   */
  @Override
  default void alterTables(
      List<TableChange> changes, TableChange.Verifier verifier, int waitSeconds) {
    throw new EngineException.NotSupported("ALTER TABLE");
  }

  /**
   * Swaps the rows of a table's leaf with those of an unpartitioned table that has the same columns
   * and indexes. {@code check} inspects that table's rows first, and cancels the change by
   * throwing.
   */
  default void exchangePartition(
      ObjectName table,
      int leaf,
      ObjectName other,
      Consumer<TableChange.Contents> check,
      int waitSeconds) {
    throw new EngineException.NotSupported("EXCHANGE PARTITION");
  }

  /**
   * Shorthand for {@link #alterTables} that copies a table to a new definition, whose name and ids
   * are ignored, while writers are blocked. Throws {@code DuplicateKey}, which leaves the table
   * unchanged.
   */
  default void rebuildTable(
      String schema,
      String table,
      TableDef definition,
      UnaryOperator<Object[]> conversion,
      int waitSeconds) {
    new SingleTableDdl(this, new ObjectName(schema, table), waitSeconds)
        .rebuild(definition, conversion);
  }

  /** Shorthand for {@link #alterTables} that adds one index. */
  default void createIndex(String schema, String table, IndexDef definition, int waitSeconds) {
    new SingleTableDdl(this, new ObjectName(schema, table), waitSeconds).createIndex(definition);
  }

  /** Shorthand for {@link #alterTables} that drops one secondary index. */
  default void dropIndex(String schema, String table, String index, int waitSeconds) {
    new SingleTableDdl(this, new ObjectName(schema, table), waitSeconds).dropIndex(index);
  }

  /**
   * Cancels the lock wait or the build of the DDL statement that the thread runs, if any. The
   * statement fails with {@code Interrupted} and changes nothing.
   */
  default void interruptDefinition(Thread thread) {}

  /** Throws {@code ReadOnly} except on the primary. */
  default RecycleBin recycleBin() {
    throw ReadOnlyEngine.refused();
  }
}
