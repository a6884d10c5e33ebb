package io.polarj.engine.dictionary;

import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.Reference;
import io.polarj.engine.btree.BTree;
import io.polarj.engine.btree.TreeCursor;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.schema.PartitionName;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TableStorage;
import io.polarj.platform.Hashes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The dictionary's index of table names, with which a node finds a table before it has read all
 * definitions. The rows are empty. A name is the u32 CRC32C of its schema and that of its table, so
 * a row only names a candidate.
 *
 * <pre>
 * 'I'                    the mark: no DDL is unfinished, and the rows below are exact
 * 'I' 'N' name, u64 id   the table has that name
 * 'I' 'P' name, u64 id   the table has a foreign key to that name
 * 'I' 'C' u64 0, u64 id  the table is cold, so a backup must record its objects
 * </pre>
 *
 * <p>DDL removes the mark first and restores it last. The rows of the tables that it does not
 * change stay valid meanwhile. The caller serializes changes. Reads are thread-safe.
 */
@NullMarked
final class NameRows {
  private static final byte[] MARK = {'I'};
  private static final byte NAME = 'N';
  private static final byte PARENT = 'P';
  private static final byte COLD = 'C';
  private static final ObjectName NO_NAME = new ObjectName("", "");
  private static final int SCHEMA_END = 2 + Integer.BYTES;
  private static final int NAME_END = SCHEMA_END + Integer.BYTES;
  private static final byte[] EMPTY = {};

  private final BTree tree;

  /** The rows of the tables that have changed since the mark was removed. Null if unknown. */
  private @Nullable Map<Long, List<byte[]>> outdated;

  NameRows(BTree tree) {
    this.tree = tree;
  }

  boolean isMarked() {
    return tree.get(MARK) != null;
  }

  List<Long> named(ObjectName name) {
    return candidates(NAME, name, NAME_END);
  }

  List<Long> inSchema(String schema) {
    return candidates(NAME, ObjectName.ofSchema(schema), SCHEMA_END);
  }

  List<Long> childrenOf(ObjectName parent) {
    return candidates(PARENT, parent, NAME_END);
  }

  List<Long> cold() {
    return candidates(COLD, NO_NAME, NAME_END);
  }

  private List<Long> candidates(byte kind, ObjectName name, int prefixBytes) {
    byte[] prefix = Arrays.copyOf(row(kind, name, 0), prefixBytes);
    return rowsWith(prefix).stream().map(NameRows::tableId).toList();
  }

  /** Must precede the first row of any DDL that changes tables. */
  void unmark() {
    if (isMarked()) {
      tree.remove(MARK);
      outdated = new HashMap<>();
    }
  }

  /** Must follow {@link #unmark}, and precede the change of a table's row. */
  void beforeChange(long tableId, LongFunction<@Nullable StoredTable> stored) {
    if (outdated != null) {
      outdated.computeIfAbsent(tableId, id -> rowsOf(stored.apply(id)).toList());
    }
  }

  /** Writes the rows of the changed tables, or of all if those are unknown, and then the mark. */
  void mark(Map<Long, StoredTable> tables) {
    Map<Long, List<byte[]>> changed = outdated;
    outdated = null; // After a failure, any of the rows may have been written.
    if (changed == null) {
      replace(storedRows(), rowsOf(tables.values()));
    } else {
      changed.forEach((id, old) -> replace(sorted(old.stream()), sorted(rowsOf(tables.get(id)))));
    }
    tree.put(MARK, EMPTY);
  }

  private void replace(Set<byte[]> old, Set<byte[]> next) {
    old.stream().filter(row -> !next.contains(row)).forEach(tree::remove);
    next.stream().filter(row -> !old.contains(row)).forEach(row -> tree.put(row, EMPTY));
  }

  /** The ids of the tables whose rows are missing or superfluous although the mark is set. */
  Set<Long> wrongIds(Collection<StoredTable> tables) {
    Set<Long> wrong = new TreeSet<>();
    if (isMarked()) {
      Set<byte[]> stored = storedRows();
      Set<byte[]> expected = rowsOf(tables);
      Stream.concat(stored.stream(), expected.stream())
          .filter(row -> stored.contains(row) != expected.contains(row))
          .forEach(row -> wrong.add(tableId(row)));
    }
    return wrong;
  }

  private Set<byte[]> storedRows() {
    return sorted(rowsWith(MARK).stream().filter(row -> row.length > MARK.length));
  }

  private List<byte[]> rowsWith(byte[] prefix) {
    List<byte[]> rows = new ArrayList<>();
    TreeCursor cursor = tree.scan(KeyBounds.prefix(prefix), false);
    while (cursor.next()) {
      rows.add(cursor.key());
    }
    return rows;
  }

  private static Set<byte[]> rowsOf(Collection<StoredTable> tables) {
    return sorted(tables.stream().flatMap(NameRows::rowsOf));
  }

  private static Stream<byte[]> rowsOf(@Nullable StoredTable table) {
    if (table == null) {
      return Stream.empty();
    }
    TableDef def = table.def();
    List<byte[]> rows = new ArrayList<>();
    if (TableStorage.of(def).cold()) {
      rows.add(row(COLD, NO_NAME, def.id()));
    }
    if (PartitionName.of(def) == null) {
      rows.add(row(NAME, ObjectName.of(def), def.id()));
      Reference.declaredBy(Stream.of(def))
          .forEach(key -> rows.add(row(PARENT, key.parent(), def.id())));
    }
    return rows.stream();
  }

  private static Set<byte[]> sorted(Stream<byte[]> rows) {
    Set<byte[]> sorted = new TreeSet<>(Arrays::compareUnsigned);
    rows.forEach(sorted::add);
    return sorted;
  }

  private static byte[] row(byte kind, ObjectName name, long tableId) {
    return ByteBuffer.allocate(NAME_END + Long.BYTES)
        .put(MARK)
        .put(kind)
        .putInt(Hashes.crc32c(name.schema().getBytes(StandardCharsets.UTF_8)))
        .putInt(Hashes.crc32c(name.table().getBytes(StandardCharsets.UTF_8)))
        .putLong(tableId)
        .array();
  }

  private static long tableId(byte[] row) {
    return ByteBuffer.wrap(row).getLong(NAME_END);
  }
}
