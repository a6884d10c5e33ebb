package io.polarj.engine.dictionary;

import io.polarj.engine.api.BinEntry;
import io.polarj.engine.api.CatalogObjects;
import io.polarj.engine.api.ObjectKey;
import io.polarj.engine.btree.BTree;
import io.polarj.engine.btree.Modifier;
import io.polarj.engine.btree.TreeCursor;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.mtr.LogicalPayload;
import io.polarj.engine.mtr.LogicalType;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.Recycled;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The dictionary's tree. Each change of a schema or table commits with one row, so it is atomic.
 * That row's mini-transaction carries the DICTIONARY record that notifies replicas. The caller
 * serializes changes. Reads are thread-safe.
 *
 * <pre>
 * 'M'            u32 format: the volume is complete
 * 'N'            u64 next id of a table or an index
 * 'S' name       its collation's name, or empty for the default: a schema
 * 'X' name       the schema is being dropped, with all its tables; unless empty, into the bin
 * 'T' u64 id     a table, see TableCodec
 * 'R'            {u32 length, table}...: definitions that supersede older 'T' rows
 * 'A' u64 id     u64 AUTO_INCREMENT bound of a table
 * 'D' u64 id     u64 LSN of the table's drop, or NOT_YET; its file must be removed
 * 'F' u64 id     the floor of a leaf, see LeafFloors
 * 'I'            the index of table names, see NameRows
 * 'U' u64 id     the checkpoint of a build on a table, see BuildRows
 * 'B'            the files of the binary log, see BinlogIndex
 * 'H'            the flashback window, see HistoryRows
 * 'K'            the history of the primaries' clocks, see ClockRows
 * 'O', 'P'       views, routines, triggers and accounts, see ObjectRows
 * </pre>
 */
public final class Dictionary {
  /** The id of the dictionary's own tree. */
  public static final long INDEX_ID = 1;

  /** Lower ids are reserved for the engine. */
  public static final long FIRST_ID = Tablespaces.FIRST_TABLE;

  private static final int FORMAT = 2;

  /** The table id in the DICTIONARY record of a change to schemas or catalog objects. */
  private static final long NO_TABLE = 0;

  /** Format 2 in a database with a format level, which release 0.2 would not check. */
  private static final int LEVELED_FORMAT = 3;

  private final BTree tree;
  private final ObjectRows objects;
  private final LeafFloors floors;
  private final NameRows nameRows;

  /** A lower bound on the LSNs of the 'D' rows. */
  private final AtomicLong oldestDropLsn = new AtomicLong();

  private LongSupplier wallMillis = () -> 0;
  private Runnable beforeChange = () -> {};
  private long version;
  private Consumer<Mtr> atCommitPoint;

  private UnpublishedChanges unpublished = new UnpublishedChanges();

  public Dictionary(BTree tree, long version) {
    this.tree = tree;
    this.objects = new ObjectRows(tree);
    this.floors = new LeafFloors(tree);
    this.nameRows = new NameRows(tree);
    this.version = version;
  }

  /** Sets the source of the times in DICTIONARY records. Without one, they have no time. */
  public void clock(LongSupplier wallMillis) {
    this.wallMillis = wallMillis;
  }

  public BTree tree() {
    return tree;
  }

  public LeafFloors floors() {
    return floors;
  }

  private static byte[] key(char kind) {
    return new byte[] {(byte) kind};
  }

  private static byte[] key(char kind, long id) {
    return ByteBuffer.allocate(9).put((byte) kind).putLong(id).array();
  }

  private static byte[] key(char kind, String name) {
    byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
    return ByteBuffer.allocate(1 + bytes.length).put((byte) kind).put(bytes).array();
  }

  private static byte[] number(long value) {
    return ByteBuffer.allocate(8).putLong(value).array();
  }

  private static long number(byte[] value) {
    if (value.length != 8) {
      throw new EngineException.Corruption("dictionary number of " + value.length + " bytes");
    }
    return ByteBuffer.wrap(value).getLong();
  }

  /** The catalog version after the next change. */
  public long nextVersion() {
    return version + 1;
  }

  /** Marks the creation of the database as complete. Returns the LSN. */
  public long markComplete() {
    tree.put(key('N'), number(FIRST_ID));
    return tree.put(key('M'), number(FORMAT));
  }

  /** Makes the releases that do not know format levels refuse the database. */
  public void markLeveled() {
    tree.put(key('M'), number(LEVELED_FORMAT));
  }

  public void requireComplete() {
    byte[] mark = tree.get(key('M'));
    if (mark == null) {
      throw new EngineException.Corruption(
          "the creation of the database was not completed; format the volume and create it again");
    }
    if (number(mark) < 1 || number(mark) > LEVELED_FORMAT) {
      throw new EngineException.Corruption(
          "the volume has dictionary format "
              + number(mark)
              + ", this program reads 1 to "
              + LEVELED_FORMAT);
    }
  }

  /** Sets an action that runs before an id is reserved or a table's row changes. */
  public void beforeChange(Runnable action) {
    beforeChange = action;
  }

  /** Reserves ids and returns the first. Thread-safe. */
  public long reserveIds(int count) {
    beforeChange.run();
    long[] first = new long[1];
    tree.modify(
        key('N'),
        next -> {
          first[0] = next == null ? FIRST_ID : number(next);
          return number(first[0] + count);
        });
    return first[0];
  }

  /** Ensures that an id is never assigned again, although a crash lost its reservation. */
  public void skipId(long id) {
    tree.modify(key('N'), next -> next != null && number(next) > id ? next : number(id + 1));
  }

  public long version() {
    return version;
  }

  /** Reads all schemas, tables and objects into a new view. */
  public CatalogView load() {
    CatalogCache catalog = new CatalogCache(this, CatalogView.EMPTY);
    catalog.reload(version);
    return catalog.complete();
  }

  /** Notes a DICTIONARY record. A replica calls this for each record that it applies. */
  public void noteChange(byte[] payload) {
    long tableId = LogicalPayload.field(payload, 0);
    if (tableId == NO_TABLE) {
      unpublished.add(ChangeScope.of(payload));
    } else {
      unpublished.tables.add(tableId);
    }
  }

  /** The changes that have been noted since the last {@link #published} call. */
  UnpublishedChanges unpublished() {
    return unpublished;
  }

  void published() {
    unpublished = new UnpublishedChanges();
  }

  /** The ids of the first tables from an id on. */
  public List<Long> tableIds(long firstId, int limit) {
    List<Long> ids = new ArrayList<>();
    TreeCursor rows = tree.scan(new KeyBounds(key('T', firstId), KeyBounds.after(key('T'))), false);
    while (ids.size() < limit && rows.next()) {
      ids.add(ByteBuffer.wrap(rows.key()).getLong(1));
    }
    return ids;
  }

  /** Whether the index of names is exact, which also means that no DDL on tables is unfinished. */
  public boolean hasNameIndex() {
    return nameRows.isMarked();
  }

  /** Brings the index of names up to date with the published catalog, unless DDL is unfinished. */
  public void indexNames(CatalogCache catalog) {
    if (!hasNameIndex()
        && catalog.complete().unreachableIds().isEmpty()
        && droppingSchemas().isEmpty()
        && pendingBatch().isEmpty()) {
      nameRows.mark(catalog.complete().byId());
    }
  }

  /** The ids of the tables for which the index of names is wrong. */
  public Set<Long> wronglyIndexed(CatalogView complete) {
    return nameRows.wrongIds(complete.byId().values());
  }

  NameRows nameRows() {
    return nameRows;
  }

  ObjectRows objects() {
    return objects;
  }

  Set<String> droppingSchemas() {
    return names('X');
  }

  /** Null unless the schema is moving to the recycle bin. */
  Recycled recycledOrigin(String schema) {
    byte[] row = tree.get(key('X', schema));
    return row == null || row.length == 0
        ? null
        : Recycled.ofSchemaKey(new String(row, StandardCharsets.UTF_8));
  }

  /** The schemas and their collations. */
  SortedMap<String, Collation> collations() {
    SortedMap<String, Collation> collations = new TreeMap<>();
    TreeCursor cursor = tree.scan(KeyBounds.prefix(key('S')), false);
    while (cursor.next()) {
      byte[] key = cursor.key();
      String collation = new String(cursor.value(), StandardCharsets.UTF_8);
      collations.put(
          new String(key, 1, key.length - 1, StandardCharsets.UTF_8),
          collation.isEmpty() ? Collation.UTF8MB4_0900_AI_CI : collation(collation));
    }
    return collations;
  }

  static Collation collation(String stored) {
    Collation collation = Collation.find(stored);
    if (collation == null) {
      throw new EngineException.Corruption("dictionary: unknown collation " + stored);
    }
    return collation;
  }

  private Set<String> names(char kind) {
    Set<String> names = new TreeSet<>();
    TreeCursor cursor = tree.scan(KeyBounds.prefix(key(kind)), false);
    while (cursor.next()) {
      byte[] key = cursor.key();
      names.add(new String(key, 1, key.length - 1, StandardCharsets.UTF_8));
    }
    return names;
  }

  /** Whether the table currently exists and has that index. */
  public boolean has(long tableId, long indexId) {
    StoredTable table = table(tableId);
    return table != null
        && table.indexes().stream().anyMatch(index -> index.indexId() == indexId)
        && !names('X').contains(table.def().schema());
  }

  /** The table's current row, or null. */
  public StoredTable table(long id) {
    byte[] row = tree.get(key('T', id));
    return row == null ? null : TableCodec.decode(row);
  }

  private final class Change implements Modifier {
    private final long tableId;
    private final ChangeScope scope;
    private final byte[] value;

    Change(long tableId, byte[] value) {
      this.tableId = tableId;
      this.scope = ChangeScope.EVERYTHING;
      this.value = value;
    }

    Change(ChangeScope scope, byte[] value) {
      this.tableId = NO_TABLE;
      this.scope = scope;
      this.value = value;
    }

    @Override
    public byte[] apply(byte[] current) {
      return value;
    }

    @Override
    public void afterChange(Mtr mtr) {
      version++;
      byte[] payload = scope.appendTo(LogicalPayload.of(tableId, version, wallMillis.getAsLong()));
      noteChange(payload);
      mtr.logical(LogicalType.DICTIONARY, payload);
      if (atCommitPoint != null) {
        atCommitPoint.accept(mtr);
        atCommitPoint = null;
      }
    }
  }

  /** Runs a change, and the action inside the mini-transaction that commits it, if one does. */
  public <T> T withCommitAction(Consumer<Mtr> action, Supplier<T> change) {
    Consumer<Mtr> enclosing = atCommitPoint;
    atCommitPoint = action;
    try {
      return change.get();
    } finally {
      atCommitPoint = enclosing;
    }
  }

  /** Precedes each change of tables. The ids are those whose own rows it writes. */
  private void beginChange(List<Long> tableIds) {
    beforeChange.run();
    nameRows.unmark();
    tableIds.forEach(id -> nameRows.beforeChange(id, this::table));
  }

  /** Stores a definition in a step that is not the commit point of the running change. */
  private void putTableInPreparation(StoredTable table) {
    withCommitAction(null, () -> putTable(table));
  }

  /** Marks a dictionary of format 1 as current before it gets a row that format 1 cannot hold. */
  private void upgradeFormat() {
    byte[] mark = tree.get(key('M'));
    if (mark != null && number(mark) < FORMAT) {
      tree.put(key('M'), number(FORMAT));
    }
  }

  /**
   * Changes a schema's collation. Tables of format 1 may inherit theirs without recording it, so
   * they record it first. That step changes no behavior, and a crash may interrupt it.
   */
  public long alterSchema(String name, Collation collation, CatalogView view) {
    for (StoredTable table : view.tables(name).toList()) {
      Map<String, String> options = new HashMap<>(table.def().options());
      if (!options.containsKey("CHARSET") && !options.containsKey("COLLATE")) {
        options.put("COLLATE", view.schemas().get(name).sqlName());
        putTableInPreparation(table.withDef(table.def().withOptions(options)));
      }
    }
    return putSchema(name, collation);
  }

  /** Copies these objects from a snapshot atomically, and returns the LSN of the commit. */
  public long putObjects(List<ObjectKey> keys, CatalogObjects snapshot) {
    objects.finishBatch();
    upgradeFormat();
    Change commit = new Change(new ChangeScope(false, keys), ObjectRows.batch(keys, snapshot));
    long lsn = tree.modify(ObjectRows.BATCH, commit);
    objects.finishBatch();
    return lsn;
  }

  public long putSchema(String name, Collation collation) {
    upgradeFormat();
    return tree.modify(
        key('S', name),
        new Change(ChangeScope.SCHEMAS, collation.sqlName().getBytes(StandardCharsets.UTF_8)));
  }

  /**
   * Drops a schema and its tables. The first row written is the commit point and hides them all.
   * After a crash, {@link #finishSchemaDrops} removes the remaining rows. With an origin, which may
   * be null, they move to the recycle bin.
   */
  public void dropSchema(String name, CatalogView view, Recycled origin) {
    finishBatch();
    beginChange(List.of());
    ChangeScope scope = new ChangeScope(true, objects.keysIn(name));
    String row = origin == null ? "" : origin.schemaKey();
    tree.modify(key('X', name), new Change(scope, row.getBytes(StandardCharsets.UTF_8)));
    removeSchema(name, view.idsIn(name));
  }

  /** At startup: completes the schema drops that a crash interrupted. */
  public void finishSchemaDrops() {
    names('X').forEach(name -> removeSchema(name, storedIdsIn(name)));
  }

  private List<Long> storedIdsIn(String name) {
    List<Long> ids = new ArrayList<>();
    TreeCursor tables = tree.scan(KeyBounds.prefix(key('T')), false);
    while (tables.next()) {
      StoredTable table = TableCodec.decode(tables.value());
      if (table.def().schema().equals(name)) {
        ids.add(table.id());
      }
    }
    return ids;
  }

  private void removeSchema(String name, List<Long> tableIds) {
    Recycled origin = recycledOrigin(name);
    if (origin == null) {
      tableIds.forEach(this::removeTable);
    } else {
      recycleSchema(origin, tableIds);
    }
    objects.removeSchema(name);
    tree.modify(key('S', name), new Change(ChangeScope.SCHEMAS, null));
    tree.modify(key('X', name), new Change(ChangeScope.SCHEMAS, null));
  }

  /** It can be repeated after a crash, even if some of the objects are already removed. */
  private void recycleSchema(Recycled origin, List<Long> tableIds) {
    ObjectKey entry = BinEntry.keyOf(origin);
    if (objects.load(List.of(entry)).get(entry) == null) {
      String contents =
          RecycledRows.encodeSchema(
              collations().get(origin.schema()), objects.load(objects.keysIn(origin.schema())));
      putObjects(List.of(entry), CatalogObjects.NONE.with(entry, contents));
    }
    tableIds.forEach(id -> putTable(RecycledRows.of(table(id), origin, nextVersion())));
  }

  /** Adds a table or replaces its definition. Returns the LSN. */
  public long putTable(StoredTable table) {
    upgradeFormat();
    beginChange(List.of(table.id()));
    return tree.modify(key('T', table.id()), new Change(table.id(), TableCodec.encode(table)));
  }

  /**
   * Adds or replaces several table definitions atomically and returns the LSN. The 'R' row is the
   * commit point; {@link #finishBatch} then copies its definitions into the tables' own rows.
   */
  public long putTables(List<StoredTable> tables) {
    if (tables.size() == 1) {
      return putTable(tables.getFirst());
    }
    finishBatch();
    upgradeFormat();
    beginChange(List.of());
    List<byte[]> rows = tables.stream().map(TableCodec::encode).toList();
    ByteBuffer batch =
        ByteBuffer.allocate(rows.stream().mapToInt(row -> Integer.BYTES + row.length).sum());
    rows.forEach(row -> batch.putInt(row.length).put(row));
    // Every record makes a replica read the batch, so it does not matter which table this one
    // names.
    long anyId = tables.isEmpty() ? NO_TABLE : tables.getFirst().id();
    long lsn = tree.modify(key('R'), new Change(anyId, batch.array()));
    finishBatch();
    return lsn;
  }

  /** Completes a {@link #putTables} call, including one that a crash interrupted. */
  public void finishBatch() {
    Map<Long, StoredTable> batch = pendingBatch();
    for (long id : batch.keySet()) {
      StoredTable current = table(id);
      putTableInPreparation(current == null ? batch.get(id) : newest(current, batch));
    }
    tree.remove(key('R'));
  }

  Map<Long, StoredTable> pendingBatch() {
    Map<Long, StoredTable> tables = new TreeMap<>();
    byte[] stored = tree.get(key('R'));
    ByteBuffer batch = ByteBuffer.wrap(stored == null ? new byte[0] : stored);
    while (batch.hasRemaining()) {
      int length = batch.remaining() < Integer.BYTES ? -1 : batch.getInt();
      if (length < 0 || length > batch.remaining()) {
        throw new EngineException.Corruption("dictionary: truncated batch of table definitions");
      }
      byte[] row = new byte[length];
      batch.get(row);
      StoredTable table = TableCodec.decode(row);
      tables.put(table.id(), table);
    }
    return tables;
  }

  static StoredTable newest(StoredTable table, Map<Long, StoredTable> batch) {
    StoredTable batched = batch.getOrDefault(table.id(), table);
    return batched.def().version() > table.def().version() ? batched : table;
  }

  /**
   * Drops a table. Records the pending removal of its file first, and the LSN of the drop
   * afterwards. A log or a snapshot that ends below that LSN still has the table.
   */
  public void removeTable(long id) {
    finishBatch();
    beginChange(List.of(id));
    noteDropped(id, Dropped.NOT_YET);
    noteDropped(id, tree.modify(key('T', id), new Change(id, null)));
  }

  /** Records that the table's row was removed at or before the LSN. */
  public void noteDropped(long tableId, long lsn) {
    tree.put(key('D', tableId), number(lsn));
    oldestDropLsn.accumulateAndGet(lsn, Math::min);
  }

  /** The value at which a table's AUTO_INCREMENT counter continues. */
  public long autoIncrement(long tableId) {
    byte[] bound = tree.get(key('A', tableId));
    return bound == null ? 1 : number(bound);
  }

  public void autoIncrement(long tableId, long bound) {
    tree.put(key('A', tableId), number(bound));
  }

  /** A dropped table whose file still exists. */
  public record Dropped(long tableId, long lsn) {
    /** The table's row had not been removed yet when the drop was recorded. */
    public static final long NOT_YET = Long.MAX_VALUE;
  }

  public List<Dropped> dropped() {
    List<Dropped> dropped = new ArrayList<>();
    TreeCursor cursor = tree.scan(KeyBounds.prefix(key('D')), false);
    while (cursor.next()) {
      long id = ByteBuffer.wrap(cursor.key(), 1, 8).getLong();
      dropped.add(new Dropped(id, number(cursor.value())));
    }
    return dropped;
  }

  /** The drops below the LSN. Reads no row while they are all newer. One thread at a time. */
  public List<Dropped> droppedBelow(long lsn) {
    if (lsn <= oldestDropLsn.get()) {
      return List.of();
    }
    // Reset first, so that a drop which the scan misses lowers the bound again.
    long oldest = oldestDropLsn.getAndSet(Long.MAX_VALUE);
    try {
      List<Dropped> all = dropped();
      oldest = all.stream().mapToLong(Dropped::lsn).min().orElse(Long.MAX_VALUE);
      return all.stream().filter(drop -> drop.lsn < lsn).toList();
    } finally {
      oldestDropLsn.accumulateAndGet(oldest, Math::min);
    }
  }

  /** Removes the record of a drop, because the file is removed or the drop never committed. */
  public void forgetDropped(long tableId, boolean fileRemoved) {
    tree.remove(key('D', tableId));
    if (fileRemoved) {
      tree.remove(key('A', tableId));
      floors.remove(tableId);
    }
  }
}
