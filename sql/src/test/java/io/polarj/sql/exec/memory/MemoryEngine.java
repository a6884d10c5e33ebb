package io.polarj.sql.exec.memory;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.Engine;
import io.polarj.engine.api.EngineStatus;
import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.TableChange;
import io.polarj.engine.api.TableRename;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.platform.FormatLevel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A single-threaded in-memory engine that strictly validates the SQL layer's calls. */
public final class MemoryEngine implements Engine, Catalog {
  private final Map<String, Map<String, MemoryTable>> schemas = new TreeMap<>();
  private long version = 1;
  private long nextId = 1;
  private boolean readOnly;
  private boolean silent;
  private boolean lagging;
  private int strictReads;

  /** Makes the engine reject writes, like a replica. */
  public void becomeReadOnly() {
    readOnly = true;
  }

  /** Makes the engine reject catalog lookups, like a replica without a lease. */
  public void loseLease() {
    silent = true;
  }

  /** From now on it has redo to apply, as a slow replica does. */
  public void becomeLagging() {
    lagging = true;
  }

  @Override
  public boolean lagging() {
    return lagging;
  }

  @Override
  public void awaitLatestCommit(Duration timeout, Runnable cancelCheck) {
    strictReads++;
    cancelCheck.run();
  }

  public int strictReads() {
    return strictReads;
  }

  /** The number of rows read from the table so far. */
  public long rowsRead(String schema, String table) {
    return memoryTable(schema, table).rowsRead;
  }

  @Override
  public boolean readOnly() {
    return readOnly;
  }

  @Override
  public Catalog catalog() {
    if (silent) {
      throw new EngineException.NotServing("no lease");
    }
    return this;
  }

  @Override
  public Transaction begin(IsolationLevel isolation, boolean transactionReadOnly) {
    return new MemoryTransaction(isolation, transactionReadOnly);
  }

  @Override
  public Table openTable(Transaction transaction, String schema, String table) {
    return memoryTable(schema, table);
  }

  private MemoryTable memoryTable(String schema, String table) {
    MemoryTable found = schemas.getOrDefault(schema, Map.of()).get(table);
    if (found == null) {
      throw new EngineException.NoSuchTable(schema, table);
    }
    return found;
  }

  private void ddl() {
    if (readOnly) {
      throw new EngineException.ReadOnly("replica");
    }
    version++;
  }

  @Override
  public void createSchema(String schema, Collation collation, int waitSeconds) {
    ddl();
    if (schemas.putIfAbsent(schema, new TreeMap<>()) != null) {
      throw new EngineException.AlreadyExists(schema);
    }
  }

  @Override
  public void dropSchema(String schema, int waitSeconds) {
    ddl();
    if (schemas.remove(schema) == null) {
      throw new EngineException.NoSuchSchema(schema);
    }
  }

  private List<IndexDef> numbered(List<IndexDef> indexes) {
    List<IndexDef> result = new ArrayList<>();
    for (IndexDef i : indexes) {
      result.add(
          i.id() != 0 ? i : new IndexDef(nextId++, i.name(), i.primary(), i.unique(), i.columns()));
    }
    return result;
  }

  @Override
  public TableDef createTable(TableDef d, int waitSeconds) {
    ddl();
    if (!schemas.containsKey(d.schema())) {
      throw new EngineException.NoSuchSchema(d.schema());
    }
    if (schemas.get(d.schema()).containsKey(d.name())) {
      throw new EngineException.AlreadyExists(d.name());
    }
    List<IndexDef> fresh =
        d.indexes().stream()
            .map(i -> new IndexDef(0, i.name(), i.primary(), i.unique(), i.columns()))
            .toList();
    List<IndexDef> withHidden = new ArrayList<>(fresh);
    if (fresh.isEmpty() || !fresh.get(0).primary()) {
      withHidden.add(0, new IndexDef(0, "GEN_CLUST_INDEX", true, true, List.of()));
    }
    TableDef def =
        new TableDef(
            nextId++,
            version,
            d.schema(),
            d.name(),
            d.columns(),
            numbered(withHidden),
            d.options());
    schemas.get(d.schema()).put(d.name(), new MemoryTable(def));
    return def;
  }

  @Override
  public void dropTable(String schema, String table, int waitSeconds) {
    ddl();
    memoryTable(schema, table);
    schemas.get(schema).remove(table);
  }

  @Override
  public void truncateTable(String schema, String table, int waitSeconds) {
    ddl();
    memoryTable(schema, table).clear();
  }

  @Override
  public void renameTable(
      String schema, String table, String newSchema, String newTable, int waitSeconds) {
    ddl();
    MemoryTable found = memoryTable(schema, table);
    if (!schemas.containsKey(newSchema)) {
      throw new EngineException.NoSuchSchema(newSchema);
    }
    if (schemas.get(newSchema).containsKey(newTable)) {
      throw new EngineException.AlreadyExists(newTable);
    }
    schemas.get(schema).remove(table);
    TableDef d = found.def();
    found.redefine(
        new TableDef(d.id(), version, newSchema, newTable, d.columns(), d.indexes(), d.options()));
    schemas.get(newSchema).put(newTable, found);
  }

  @Override
  public void renameTables(List<TableRename> renames, int waitSeconds) {
    if (renames.isEmpty()) {
      return;
    }
    ObjectName from = renames.getFirst().from();
    ObjectName to = renames.getFirst().to();
    renameTable(from.schema(), from.table(), to.schema(), to.table(), waitSeconds);
    try {
      renameTables(renames.subList(1, renames.size()), waitSeconds);
    } catch (EngineException e) {
      renameTable(to.schema(), to.table(), from.schema(), from.table(), waitSeconds);
      throw e;
    }
  }

  @Override
  public void alterTables(
      List<TableChange> changes, TableChange.Verifier verifier, int waitSeconds) {
    for (TableChange change : changes) {
      if (change.conversion() != null) {
        throw new EngineException.NotSupported("copying a table");
      }
      ddl();
      TableDef def = change.definition();
      MemoryTable table = schemas.get(change.table().schema()).remove(change.table().table());
      table.redefine(
          new TableDef(
              table.def().id(),
              version,
              def.schema(),
              def.name(),
              def.columns(),
              numbered(def.indexes()),
              def.options()));
      schemas.get(def.schema()).put(def.name(), table);
    }
  }

  private void indexes(MemoryTable table, List<IndexDef> indexes) {
    TableDef d = table.def();
    table.redefine(
        new TableDef(
            d.id(), version, d.schema(), d.name(), d.columns(), numbered(indexes), d.options()));
  }

  @Override
  public void createIndex(String schema, String table, IndexDef definition, int waitSeconds) {
    ddl();
    MemoryTable found = memoryTable(schema, table);
    List<IndexDef> indexes = new ArrayList<>(found.def().indexes());
    if (indexes.stream().anyMatch(i -> i.name().equalsIgnoreCase(definition.name()))) {
      throw new EngineException.AlreadyExists(definition.name());
    }
    indexes.add(definition);
    indexes(found, indexes);
  }

  @Override
  public void dropIndex(String schema, String table, String index, int waitSeconds) {
    ddl();
    MemoryTable found = memoryTable(schema, table);
    List<IndexDef> indexes = new ArrayList<>(found.def().indexes());
    if (!indexes.removeIf(i -> i.name().equalsIgnoreCase(index))) {
      throw new IllegalArgumentException("no index " + index);
    }
    indexes(found, indexes);
  }

  @Override
  public FormatLevel formatLevel() {
    return FormatLevel.NEWEST;
  }

  @Override
  public EngineStatus status() {
    return new EngineStatus(0, 0, 0, 0, Map.of());
  }

  @Override
  public void close() {}

  @Override
  public long version() {
    return version;
  }

  @Override
  public List<String> schemas() {
    return List.copyOf(schemas.keySet());
  }

  @Override
  public boolean schemaExists(String schema) {
    return schemas.containsKey(schema);
  }

  @Override
  public TableDef table(String schema, String table) {
    MemoryTable found = schemas.getOrDefault(schema, Map.of()).get(table);
    return found == null ? null : found.def();
  }

  @Override
  public List<TableDef> tables(String schema) {
    return schemas.getOrDefault(schema, Map.of()).values().stream().map(MemoryTable::def).toList();
  }
}
