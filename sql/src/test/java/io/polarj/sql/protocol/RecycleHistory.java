package io.polarj.sql.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Runs random writes, drops, truncations, restores and purges in the database d. After each, it
 * compares the error, the bin and the tables with a model in which a table is a set of ids.
 */
@NullMarked
public final class RecycleHistory implements AutoCloseable {
  private static final String RANGES =
      " (PARTITION p0 VALUES LESS THAN (4), PARTITION p1 VALUES LESS THAN (8), PARTITION p2 VALUES LESS THAN (12))";

  private enum Kind {
    PLAIN(", FOREIGN KEY (parent) REFERENCES test.parents (id))"),
    LSM(") ENGINE=XENGINE"),
    RANGED(") PARTITION BY RANGE (id)" + RANGES),
    NESTED(
        ") ENGINE=XENGINE PARTITION BY RANGE (id + 0) SUBPARTITION BY HASH (id) SUBPARTITIONS 2"
            + RANGES),
    LISTED(
        ") PARTITION BY LIST (id DIV 4) (PARTITION p0 VALUES IN (0), PARTITION p1 VALUES IN (1), PARTITION p2 VALUES IN (2))"),
    HASHED(") PARTITION BY HASH (id DIV 4) PARTITIONS 3");

    final String clauses;

    Kind(String clauses) {
      this.clauses = clauses;
    }

    boolean partitioned() {
      return this != PLAIN && this != LSM;
    }

    /** The partition of an id, or -1. */
    int place(int id, Set<Integer> partitions) {
      return partitions.stream()
          .filter(p -> (this == RANGED || this == NESTED) ? p >= id / 4 : p == id / 4)
          .min(Integer::compare)
          .orElse(-1);
    }
  }

  private record Contents(Set<Integer> partitions, Set<Integer> ids) {
    Contents {
      partitions = new TreeSet<>(partitions);
      ids = new TreeSet<>(ids);
    }
  }

  /** {@code taken} are the partitions whose rows the entry has. */
  private record Entry(Kind kind, Contents contents, Set<Integer> taken) {}

  private final SqlClient sql;
  private final Random random;
  private final Map<Kind, Contents> tables = new EnumMap<>(Kind.class);
  private final List<Entry> bin = new ArrayList<>();
  private final List<String> log = new ArrayList<>();

  public RecycleHistory(SqlClient sql, long seed) throws SQLException {
    this.sql = sql;
    random = new Random(seed);
    log.add("seed " + seed);
    sql.run(
        "SET GLOBAL polarj_recycle_retention = 3600",
        "CREATE TABLE test.parents (id INT PRIMARY KEY)",
        "INSERT INTO test.parents VALUES (1)",
        "CREATE DATABASE d COLLATE latin1_bin",
        "CREATE FUNCTION d.f() RETURNS INT DETERMINISTIC RETURN 7",
        "CREATE VIEW d.z AS SELECT d.f() AS n",
        "CREATE VIEW d.a AS SELECT n FROM d.z",
        "CREATE EVENT d.e ON SCHEDULE EVERY 1 DAY DISABLE DO DO 1");
    Stream.of(Kind.values()).forEach(this::create);
  }

  /** Covers every kind of restore, whatever the seed. */
  public void undoEachStatement() throws SQLException {
    for (Kind kind : Kind.values()) {
      IntStream.of(1, 5, 6, 9).forEach(id -> insert(kind, id));
      for (boolean drops : List.of(false, true)) {
        remove(kind, drops);
        restore(0);
        if (kind.partitioned()) {
          removePartitions(kind, Set.of(0, 2), drops);
          restore(0);
        }
      }
    }
    dropAndRestoreDatabase();
  }

  public void run(int steps) throws SQLException {
    for (int i = 0; i < steps; i++) {
      Kind kind = Kind.values()[random.nextInt(Kind.values().length)];
      int choice = random.nextInt(100);
      if (choice == 0) {
        dropAndRestoreDatabase();
      } else if (choice < 30 && !bin.isEmpty()) {
        restore(random.nextInt(bin.size()));
      } else if (bin.size() > 6) {
        expect(0, "CALL dbms_recycle.purge_table('%s')", entryName(0));
        bin.removeFirst();
      } else {
        change(kind, choice);
      }
      verify(kind);
    }
  }

  private void change(Kind kind, int choice) {
    if (!tables.containsKey(kind)) {
      create(kind);
    } else if (choice < 70) {
      random.ints(2, 0, 12).forEach(id -> insert(kind, id));
    } else {
      Set<Integer> some = new TreeSet<>(contents(kind).partitions);
      if (choice >= 76
          && kind.partitioned()
          && some.removeIf(_ -> random.nextBoolean())
          && !some.isEmpty()) {
        removePartitions(kind, some, random.nextBoolean());
      } else {
        remove(kind, random.nextBoolean());
      }
    }
  }

  private Contents contents(Kind kind) {
    return Objects.requireNonNull(tables.get(kind));
  }

  @SuppressWarnings("AnnotateFormatMethod") // The annotation is not a dependency.
  private void expect(int error, String format, Object... arguments) {
    log.add(format.formatted(arguments));
    assertThat(sql.error(log.getLast())).as(this::history).isEqualTo(error);
  }

  private String history() {
    return String.join(";\n", log);
  }

  private void create(Kind kind) {
    expect(
        0,
        "CREATE TABLE d.%s (id INT PRIMARY KEY, v VARCHAR(9), parent INT, KEY v (v)%s",
        kind,
        kind.clauses);
    expect(
        0,
        "CREATE TRIGGER d.on_%s BEFORE INSERT ON d.%s FOR EACH ROW SET NEW.v = -NEW.id",
        kind,
        kind);
    tables.put(kind, new Contents(Set.of(0, 1, 2), Set.of()));
  }

  private void insert(Kind kind, int id) {
    Contents table = contents(kind);
    int error = kind.place(id, table.partitions) < 0 ? 1526 : table.ids.add(id) ? 0 : 1062;
    expect(error, "INSERT INTO d.%s (id, parent) VALUES (%d, 1)", kind, id);
  }

  private void remove(Kind kind, boolean drops) {
    expect(0, "%s TABLE d.%s", drops ? "DROP" : "TRUNCATE", kind);
    recycle(kind, Set.copyOf(contents(kind).partitions));
    if (drops) {
      tables.remove(kind);
    }
  }

  private void removePartitions(Kind kind, Set<Integer> some, boolean mayDrop) {
    boolean drops = mayDrop && kind != Kind.HASHED;
    expect(
        0,
        "ALTER TABLE d.%s %s PARTITION %s",
        kind,
        drops ? "DROP" : "TRUNCATE",
        some.stream().map(p -> "p" + p).collect(Collectors.joining(",")));
    recycle(kind, some);
    if (drops) {
      contents(kind).partitions.removeAll(some);
    }
  }

  private void recycle(Kind kind, Set<Integer> taken) {
    Contents table = contents(kind);
    Contents removed = new Contents(table.partitions, table.ids);
    removed.ids.removeIf(id -> !taken.contains(kind.place(id, table.partitions)));
    table.ids.removeAll(removed.ids);
    bin.add(new Entry(kind, removed, taken));
  }

  private String entryName(int position) throws SQLException {
    return sql.rows("CALL dbms_recycle.show_tables()").get(position).split(" ", -1)[1];
  }

  /** It succeeds if the partitions are empty, and every possible row returns to its own. */
  private void restore(int position) throws SQLException {
    Entry entry = bin.get(position);
    Kind kind = entry.kind;
    Set<Integer> then = entry.contents.partitions;
    Contents now = tables.getOrDefault(kind, new Contents(then, Set.of()));
    Contents result = new Contents(now.partitions, now.ids);
    result.partitions.addAll(entry.taken);
    boolean fits =
        now.ids.stream().noneMatch(id -> entry.taken.contains(kind.place(id, result.partitions)))
            && IntStream.range(0, 12)
                .filter(id -> entry.taken.contains(kind.place(id, then)))
                .allMatch(id -> kind.place(id, then) == kind.place(id, result.partitions));
    String name = entryName(position);
    expect(fits ? 0 : 1050, "CALL dbms_recycle.restore_table('%s')", name);
    if (fits) {
      result.ids.addAll(entry.contents.ids);
      tables.put(kind, result);
      bin.remove(position);
    } else if (random.nextBoolean()) {
      String copy = "copy" + log.size();
      expect(0, "CALL dbms_recycle.restore_table('%s', 'test', '%s')", name, copy);
      verifyRows("test." + copy, kind, entry.contents);
      bin.remove(position);
      expect(0, "DROP TABLE test.%s", copy);
      expect(0, "CALL dbms_recycle.purge_table('%s')", entryName(bin.size()));
    }
    verify(kind);
  }

  private void dropAndRestoreDatabase() throws SQLException {
    List<String> before = definitions();
    expect(0, "DROP DATABASE d");
    expect(1049, "SHOW TABLES FROM d");
    expect(0, "CALL dbms_recycle.restore_db('d')");
    assertThat(definitions()).as(this::history).isEqualTo(before);
    for (Kind kind : Kind.values()) {
      verify(kind);
    }
  }

  private List<String> definitions() throws SQLException {
    List<String> found = new ArrayList<>();
    for (String query :
        List.of(
            "SHOW CREATE DATABASE d", "SHOW TRIGGERS FROM d", "SHOW EVENTS FROM d", "TABLE d.a")) {
      found.addAll(sql.rows(query));
    }
    for (Kind kind : tables.keySet()) {
      found.add(sql.row("SHOW CREATE TABLE d." + kind));
    }
    return found;
  }

  private void verify(Kind kind) throws SQLException {
    assertThat(
            sql.rows("CALL dbms_recycle.show_tables()").stream().map(row -> row.split(" ", -1)[3]))
        .as(this::history)
        .containsExactlyElementsOf(bin.stream().map(entry -> entry.kind.name()).toList());
    if (!tables.containsKey(kind)) {
      expect(1146, "TABLE d.%s", kind);
      return;
    }
    verifyRows("d." + kind, kind, contents(kind));
    if (kind == Kind.PLAIN) {
      expect(1452, "INSERT INTO d.PLAIN (id, parent) VALUES (99, 2)");
    }
  }

  private void verifyRows(String name, Kind kind, Contents table) throws SQLException {
    for (int partition : table.partitions) {
      List<String> expected =
          table.ids.stream()
              .filter(id -> !kind.partitioned() || kind.place(id, table.partitions) == partition)
              .map(id -> id + " " + -id)
              .toList();
      String from = kind.partitioned() ? name + " PARTITION (p" + partition + ")" : name;
      for (String index : List.of("PRIMARY", "v")) {
        assertThat(
                sql.rows("SELECT id, v FROM " + from + " FORCE INDEX (" + index + ") WHERE v > ''"))
            .as(this::history)
            .containsExactlyInAnyOrderElementsOf(expected);
      }
    }
  }

  @Override
  public void close() throws SQLException {
    sql.run(
        "SET GLOBAL polarj_recycle_retention = 0", "DROP DATABASE d", "DROP TABLE test.parents");
    for (int i = 0; i < bin.size(); i++) {
      sql.run("CALL dbms_recycle.purge_table('" + entryName(0) + "')");
    }
  }
}
