package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.SCHEMA;
import static io.polarj.engine.instance.Fixture.TABLE;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.PartitionChange;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Savepoint;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.TableChange;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexKind;
import io.polarj.engine.schema.IndexOptions;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A table {id, n, text} for online DDL, with a model of its committed rows. The values of n are
 * unique, and the text follows from n.
 */
final class Ledger {
  static final ObjectName NAME = new ObjectName(SCHEMA, TABLE);
  private static final List<String> WORDS = List.of("oak", "ash", "elm", "fir", "yew", "pine");
  private static final ColumnType BIGINT = ColumnType.of(TypeKind.BIGINT);

  /** The changes that build trees. */
  enum Change implements Function<Engine, TableChange> {
    ADD_INDEXES,
    ADD_COLUMN_AND_INDEXES,
    REBUILD,
    NEW_PRIMARY_KEY;

    @Override
    public TableChange apply(Engine engine) {
      TableDef old = engine.catalog().table(SCHEMA, TABLE);
      List<IndexDef> indexes = new ArrayList<>(old.indexes());
      List<ColumnDef> columns = new ArrayList<>(old.columns());
      indexes.add(index("by_n", true, 1));
      indexes.add(index("by_text", false, 2));
      indexes.add(
          new IndexDef(
              0,
              "words",
              false,
              false,
              List.of(new IndexColumn(2, 0)),
              IndexOptions.DEFAULT.withKind(IndexKind.FULLTEXT)));
      TableChange.Columns added = null;
      if (this == NEW_PRIMARY_KEY) {
        indexes.set(
            0, new IndexDef(0, "PRIMARY", true, true, List.of(new IndexColumn(1, 0, true))));
      } else if (this == ADD_COLUMN_AND_INDEXES) {
        columns.add(ColumnDef.of("extra", BIGINT, false));
        indexes.add(index("by_extra", false, 3));
        added = new TableChange.Columns(List.of(0, 1, 2, -1), Map.of(3, 7L));
      }
      UnaryOperator<Object[]> conversion = copies() ? TableChange.SAME_ROWS : null;
      return new TableChange(
          NAME, old.withColumns(columns).withIndexes(indexes), conversion, added);
    }

    boolean copies() {
      return this == REBUILD || this == NEW_PRIMARY_KEY;
    }
  }

  /** Moves all rows into this many new leaves, or back into the table for 0. */
  static TableChange repartitioned(TableChange change, int leaves) {
    TableDef def =
        leaves == 0
            ? change.definition().withExtension(Partitioning.class, null)
            : PartitionDdlTest.partitioned(change.definition(), new long[leaves]);
    return new TableChange(NAME, def, change.conversion())
        .withPartitions(PartitionChange.moving(row -> leafOf(row, Math.max(1, leaves))));
  }

  private static int leafOf(Object[] row, int leaves) {
    return Math.floorMod((Long) row[0], leaves);
  }

  /** The committed value of n by id. */
  final NavigableMap<Long, Long> committed = new TreeMap<>();

  /** The values after the last attempted commit. */
  final NavigableMap<Long, Long> attempted = new TreeMap<>();

  private Engine engine;
  private final Random random;
  private final int ids;
  private long nextN = 1_000_000;

  Ledger(Engine engine, boolean primaryKey, int rows, long seed) {
    this.engine = engine;
    this.random = new Random(seed);
    this.ids = rows + rows / 4 + 1;
    List<ColumnDef> columns =
        List.of(
            ColumnDef.of("id", BIGINT, false),
            ColumnDef.of("n", BIGINT, false),
            ColumnDef.of("text", ColumnType.varchar(200).withCollation(Collation.DEFAULT), true));
    List<IndexColumn> key = primaryKey ? List.of(new IndexColumn(0, 0)) : List.of();
    List<IndexDef> indexes =
        List.of(new IndexDef(0, "PRIMARY", true, true, key), index("by_id", true, 0));
    engine.createSchema(SCHEMA);
    engine.createTable(new TableDef(0, 0, SCHEMA, TABLE, columns, indexes, Map.of()));
    Transaction transaction = begin();
    Map<Long, Long> changes = new TreeMap<>();
    for (long id = 0; id < rows; id++) {
      put(transaction, changes, id, id);
    }
    commit(transaction, changes);
  }

  private static IndexDef index(String name, boolean unique, int column) {
    return new IndexDef(0, name, false, unique, List.of(new IndexColumn(column, 0)));
  }

  private static String text(long n) {
    return n % 11 == 0
        ? null
        : WORDS.get((int) (n % 6)) + " " + WORDS.get((int) (n / 6 % 6)) + " w" + n % 1000;
  }

  /** Moves to the engine that has recovered the table. It must have every acknowledged commit. */
  void continueOn(Engine recovered) {
    NavigableMap<Long, Long> found = read(recovered);
    assertThat(found.equals(committed) || found.equals(attempted)).as("recovered rows").isTrue();
    for (Map<Long, Long> model : List.of(committed, attempted)) {
      model.clear();
      model.putAll(found);
    }
    engine = recovered;
  }

  /** A transaction that fails at once instead of waiting for a lock. */
  Transaction begin() {
    Transaction transaction = Fixture.begin(engine);
    transaction.lockWaitTimeout(0);
    return transaction;
  }

  /** Inserts, updates or, for a null n, deletes a row, and notes that in {@code changes}. */
  void put(Transaction transaction, Map<Long, Long> changes, long id, Long n) {
    Table table = engine.openTableToWrite(transaction, SCHEMA, TABLE);
    int leaves = Partitioning.tableIds(table.def()).size();
    if (leaves > 0) {
      table = table.placedBy(row -> leafOf(row, leaves), _ -> new byte[0]);
    }
    boolean exists = changes.containsKey(id) ? changes.get(id) != null : committed.containsKey(id);
    Row row =
        exists
            ? table.get(
                transaction, table.def().indexes().get(1), new Object[] {id}, ReadMode.FOR_UPDATE)
            : null;
    if (n != null) {
      Object[] values =
          table.def().columns().size() == 3
              ? new Object[] {id, n, text(n)}
              : new Object[] {id, n, text(n), 7L};
      if (row == null) {
        table.insert(transaction, values);
      } else {
        table.update(transaction, row, values);
      }
    } else if (row != null) {
      table.delete(transaction, row);
    }
    changes.put(id, n);
  }

  void commit(Transaction transaction, Map<Long, Long> changes) {
    changes.forEach((id, n) -> attempted.compute(id, (_, _) -> n));
    transaction.commit();
    changes.forEach((id, n) -> committed.compute(id, (_, _) -> n));
  }

  /** Commits one transaction that gives these ids these values, in the order of the pairs. */
  void write(Long... idsAndValues) {
    Transaction transaction = begin();
    Map<Long, Long> changes = new TreeMap<>();
    for (int i = 0; i < idsAndValues.length; i += 2) {
      put(transaction, changes, idsAndValues[i], idsAndValues[i + 1]);
    }
    commit(transaction, changes);
  }

  void changeRandomly(Transaction transaction, Map<Long, Long> changes, int count) {
    for (int i = 0; i < count; i++) {
      put(transaction, changes, random.nextLong(ids), random.nextInt(3) == 0 ? null : nextN++);
    }
  }

  /** A commit with a partial rollback, then a full rollback. False if writers are blocked. */
  boolean tryWrites(int count) {
    if (writersBlocked()) {
      return false;
    }
    Transaction transaction = begin();
    Map<Long, Long> changes = new TreeMap<>();
    changeRandomly(transaction, changes, count);
    Savepoint savepoint = transaction.savepoint();
    changeRandomly(transaction, new TreeMap<>(changes), 5);
    transaction.rollbackTo(savepoint);
    commit(transaction, changes);
    Transaction undone = begin();
    changeRandomly(undone, new TreeMap<>(), 5);
    undone.rollback();
    return true;
  }

  boolean writersBlocked() {
    return engine.metadataLocks().stream()
        .anyMatch(lock -> lock.name().equals(NAME) && lock.mode().equals("SHARED_NO_WRITE"));
  }

  /** The rows on a node, after checking that all its B-tree indexes return the same. */
  static NavigableMap<Long, Long> read(Engine node) {
    List<NavigableMap<Long, Long>> found = new ArrayList<>();
    Fixture.run(
        node,
        transaction -> {
          Table table = Fixture.open(node, transaction);
          table.def().indexes().stream()
              .filter(index -> index.kind() == IndexKind.BTREE)
              .forEach(index -> found.add(read(table, transaction, index)));
        });
    assertThat(found).containsOnly(found.getFirst());
    return found.getFirst();
  }

  private static NavigableMap<Long, Long> read(
      Table table, Transaction transaction, IndexDef index) {
    NavigableMap<Long, Long> rows = new TreeMap<>();
    try (RowCursor cursor =
        table.scan(transaction, index, KeyRange.ALL, false, false, ReadMode.SNAPSHOT)) {
      for (Row row = cursor.next(); row != null; row = cursor.next()) {
        assertThat(rows.put(row.getLong(0), row.getLong(1))).isNull();
        assertThat(row.get(2)).isEqualTo(text(row.getLong(1)));
      }
    }
    return rows;
  }
}
