package io.polarj.engine.temporary;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.TableChange;
import io.polarj.engine.api.TableChange.OrderedConversion;
import io.polarj.engine.api.TableStore;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexKind;
import io.polarj.engine.schema.TableDef;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * The temporary tables of one session. Used by the session's thread only.
 *
 * <p>A table takes the first unused negative id, and its version is a hash of its definition.
 * Sessions that create the same tables, or create them repeatedly, can therefore share cached
 * plans.
 */
public final class TemporaryTables implements TableStore, Catalog {
  private static final String AUTO_INCREMENT = "AUTO_INCREMENT";

  /** The complete contents of a table. */
  public record Image(TableDef def, long nextAutoIncrement, List<Object[]> rows) {}

  private final Supplier<Catalog> databases;
  private final TemporaryMemory memory;
  private final TemporaryUndo undo = new TemporaryUndo();
  private final Map<ObjectName, TemporaryTable> tables = new HashMap<>();
  private final BitSet usedIds = new BitSet();
  private long version;
  private boolean modified;

  public TemporaryTables(Supplier<Catalog> databases, TemporaryMemory memory) {
    this.databases = databases;
    this.memory = memory;
  }

  public TemporaryUndo undo() {
    return undo;
  }

  public boolean isEmpty() {
    return tables.isEmpty();
  }

  /** An estimate of the heap that the tables use. */
  public long sizeBytes() {
    return tables.values().stream().mapToLong(TemporaryTable::sizeBytes).sum();
  }

  /** Whether a definition or a row has changed since the previous call. */
  public boolean takeModified() {
    boolean any = modified;
    modified = false;
    for (TemporaryTable table : tables.values()) {
      any |= table.takeModified();
    }
    return any;
  }

  public List<Image> images() {
    List<Image> images = new ArrayList<>();
    for (TemporaryTable table : tables.values()) {
      images.add(new Image(table.def(), table.peekAutoIncrement(), rows(table.def())));
    }
    return images;
  }

  public List<Object[]> rows(TableDef table) {
    List<Object[]> rows = new ArrayList<>();
    require(ObjectName.of(table)).forEachRow(rows::add);
    return rows;
  }

  /** Adds a table that the session has created on another node. */
  public void restore(Image image) {
    TemporaryTable table = new TemporaryTable(image.def(), memory, undo);
    add(table);
    image.rows().forEach(table::copy);
    table.advanceAutoIncrement(_ -> image.nextAutoIncrement());
  }

  public Table open(TableDef table) {
    return require(ObjectName.of(table));
  }

  private TemporaryTable require(ObjectName name) {
    TemporaryTable table = tables.get(name);
    if (table == null) {
      throw new EngineException.NoSuchTable(name.schema(), name.table());
    }
    return table;
  }

  @Override
  public TableDef createTable(TableDef definition, int waitSeconds) {
    if (tables.containsKey(ObjectName.of(definition))) {
      throw new EngineException.AlreadyExists(definition.name());
    }
    TemporaryTable table = newTable(definition, -usedIds.nextClearBit(1), 1);
    add(table);
    return table.def();
  }

  private TemporaryTable newTable(TableDef given, long id, long defaultCounter) {
    List<IndexDef> indexes = new ArrayList<>();
    for (IndexDef index : given.indexes()) {
      if (index.kind() != IndexKind.BTREE) {
        throw new EngineException.NotSupported("a " + index.kind() + " index on a temporary table");
      }
      indexes.add(
          new IndexDef(
              indexes.size() + 1,
              index.name(),
              index.primary(),
              index.unique(),
              index.columns(),
              index.options()));
    }
    Map<String, String> options = new HashMap<>(given.options());
    String counter = options.remove(AUTO_INCREMENT);
    long hash =
        UUID.nameUUIDFromBytes((id + " " + given).getBytes(StandardCharsets.UTF_8))
            .getLeastSignificantBits();
    TemporaryTable table =
        new TemporaryTable(
            new TableDef(
                id,
                hash,
                given.schema(),
                given.name(),
                given.columns(),
                indexes,
                options,
                given.constraints(),
                given.extensions()),
            memory,
            undo);
    table.advanceAutoIncrement(
        _ -> counter == null ? defaultCounter : Long.parseUnsignedLong(counter));
    return table;
  }

  private void add(TemporaryTable table) {
    tables.put(ObjectName.of(table.def()), table);
    usedIds.set((int) -table.def().id());
    version += table.def().version();
    modified = true;
  }

  private void drop(TemporaryTable table) {
    tables.remove(ObjectName.of(table.def()));
    usedIds.clear((int) -table.def().id());
    version -= table.def().version();
    modified = true;
    table.drop();
  }

  @Override
  public void dropTable(String schema, String table, int waitSeconds) {
    drop(require(new ObjectName(schema, table)));
  }

  public void dropAll() {
    List.copyOf(tables.values()).forEach(this::drop);
  }

  @Override
  public void truncateTable(String schema, String table, int waitSeconds) {
    require(new ObjectName(schema, table)).truncate();
  }

  @Override
  public void blockWriters(List<ObjectName> names, int waitSeconds) {
    // No other session can write to these tables.
  }

  @Override
  public void blockDdl(List<ObjectName> names, int waitSeconds) {
    // No other session can change these tables.
  }

  /** Always copies the table. Without foreign keys, a change never involves a second table. */
  @Override
  public void alterTables(
      List<TableChange> changes, TableChange.Verifier verifier, int waitSeconds) {
    if (changes.size() != 1) {
      throw new IllegalArgumentException(changes.size() + " temporary tables in one change");
    }
    TableChange change = changes.getFirst();
    TemporaryTable old = require(change.table());
    TemporaryTable copy = newTable(change.definition(), old.def().id(), old.peekAutoIncrement());
    try {
      old.forEachRow(
          OrderedConversion.orderOf(change.conversion(), old.def()),
          row -> copy.copy(change.conversion() == null ? row : change.conversion().apply(row)));
      verifier.verify(_ -> copy);
    } catch (RuntimeException | Error e) {
      copy.drop();
      throw e;
    }
    drop(old);
    add(copy);
  }

  /** The node's databases, with only the temporary tables in them. */
  @Override
  public Catalog catalog() {
    return this;
  }

  /** A hash of all definitions; 0 if there are none. */
  @Override
  public long version() {
    return version;
  }

  @Override
  public List<String> schemas() {
    return databases.get().schemas();
  }

  @Override
  public boolean schemaExists(String schema) {
    return databases.get().schemaExists(schema);
  }

  @Override
  public Collation collation(String schema) {
    return databases.get().collation(schema);
  }

  @Override
  public TableDef table(String schema, String name) {
    TemporaryTable table = tables.get(new ObjectName(schema, name));
    return table == null ? null : table.def();
  }

  @Override
  public List<TableDef> tables(String schema) {
    return tables.values().stream()
        .map(TemporaryTable::def)
        .filter(table -> table.schema().equals(schema))
        .toList();
  }
}
