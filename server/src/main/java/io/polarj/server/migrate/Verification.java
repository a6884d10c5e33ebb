package io.polarj.server.migrate;

import io.polarj.server.migrate.MigrationState.Phase;
import io.polarj.sql.json.JsonText;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Compares the source with PolarJ by checksums, while both go on. Replication pauses at the
 * position of a source snapshot, only until PolarJ's own snapshots are open. The checksums are
 * computed here, so they do not depend on either server's functions. Single use.
 */
final class Verification {
  /** A sum of the rows' hashes, which does not depend on their order. */
  private record Checksum(long rows, long low, long high) {}

  private final Target target;
  private final String password;
  private final int threads;
  private final Duration timeout;
  private final Consumer<String> output;
  private final Queue<String> differences = new ConcurrentLinkedQueue<>();
  private final LongAdder rows = new LongAdder();
  private final List<Target> localReaders = new ArrayList<>();

  Verification(
      Target target, String password, int threads, Duration timeout, Consumer<String> output) {
    this.target = target;
    this.password = password;
    this.threads = threads;
    this.timeout = timeout;
    this.output = output;
  }

  /** Returns whether both sides are equal. */
  boolean run() {
    MigrationState state = MigrationState.ofCopied(target);
    List<String> databases = state.plan().databases();
    boolean following = state.phase() == Phase.FOLLOWING;
    try (Client source = state.connectToSource(password)) {
      List<SourceTable> tables = SourceTable.readAll(source, databases);
      try (Snapshot snapshot = openSnapshots(state, following, tables)) {
        databases.forEach(database -> compareObjects(source, database));
        compareRows(
            snapshot,
            SourceTable.readAll(source, databases),
            target.call(session -> SourceTable.readAll(session, databases)));
        differences.stream().sorted().forEach(text -> output.accept("differs: " + text));
        if (differences.isEmpty()) {
          output.accept(
              "equal: %,d rows in %d tables, at %s"
                  .formatted(rows.sum(), tables.size(), snapshot.position()));
        }
      }
    } finally {
      localReaders.forEach(Target::close);
    }
    return differences.isEmpty();
  }

  private Snapshot openSnapshots(
      MigrationState state, boolean following, List<SourceTable> tables) {
    if (following) {
      target.execute("START REPLICA");
      catchUp(state);
      target.execute("STOP REPLICA");
    }
    Snapshot snapshot = null;
    try {
      snapshot = new Snapshot(() -> state.connectToSource(password), tables, threads);
      BinlogPosition position = snapshot.position();
      if (following) {
        target.execute("START REPLICA " + position.untilClause());
        MigrationState.await(target, timeout, now -> now.applied().includes(position));
      }
      while (localReaders.size() < threads) {
        localReaders.add(target.another());
        localReaders
            .getLast()
            .execute(Snapshot.REPEATABLE_READ, SourceTable.UNCONVERTED_RESULTS, Snapshot.BEGIN);
      }
      return snapshot;
    } catch (RuntimeException e) {
      try (Snapshot _ = snapshot) {
        throw e;
      }
    } finally {
      if (following) {
        target.execute("STOP REPLICA", "START REPLICA");
      }
    }
  }

  /** Keeps the pause short, and with it the time in which an interrupted run leaves it stopped. */
  private void catchUp(MigrationState state) {
    try (Client source = state.connectToSource(password)) {
      BinlogPosition end = BinlogPosition.endOfSource(source);
      MigrationState.await(target, timeout, now -> now.applied().includes(end));
    }
  }

  private void compareObjects(Client source, String database) {
    for (Definition.Kind kind : Definition.Kind.values()) {
      Set<String> there = Set.copyOf(kind.names(source, database));
      Set<String> here = Set.copyOf(target.call(session -> kind.names(session, database)));
      there.stream()
          .filter(name -> !here.contains(name))
          .forEach(name ->
              differences.add(kind + " " + database + "." + name + " is missing in PolarJ"));
      here.stream()
          .filter(name -> !there.contains(name))
          .forEach(
              name -> differences.add(kind + " " + database + "." + name + " is only in PolarJ"));
    }
  }

  private void compareRows(
      Snapshot snapshot, List<SourceTable> sourceTables, List<SourceTable> localTables) {
    Map<String, SourceTable> local =
        localTables.stream().collect(Collectors.toMap(SourceTable::qualifiedName, table -> table));
    List<SourceTable.Chunk> chunks = new ArrayList<>();
    for (SourceTable table : sourceTables) {
      SourceTable copy = local.get(table.qualifiedName());
      if (copy != null && !columnNames(copy).equals(columnNames(table))) {
        differences.add(
            "table %s has the columns %s on the source and %s in PolarJ"
                .formatted(table, columnNames(table), columnNames(copy)));
      } else if (copy != null) {
        chunks.addAll(table.chunks(snapshot.readers().getFirst()));
      }
    }
    Workers.run(
        threads,
        chunks,
        (worker, chunk) -> {
          List<SourceTable.Column> columns = local.get(chunk.table().qualifiedName()).columns();
          Checksum there = checksum(snapshot.readers().get(worker), chunk, columns);
          Checksum here = checksum(localReaders.get(worker).client(), chunk, columns);
          rows.add(there.rows());
          if (!there.equals(here)) {
            differences.add(
                "table "
                    + chunk
                    + (there.rows() == here.rows()
                        ? " has other values"
                        : " has %d rows on the source and %d in PolarJ"
                            .formatted(there.rows(), here.rows())));
          }
        },
        () -> output.accept("compared %,d rows".formatted(rows.sum())));
  }

  private static List<String> columnNames(SourceTable table) {
    return table.columns().stream().map(SourceTable.Column::name).toList();
  }

  private static Checksum checksum(
      Client server, SourceTable.Chunk chunk, List<SourceTable.Column> all) {
    List<SourceTable.Column> columns = all.stream().filter(column -> !column.isVirtual()).toList();
    MessageDigest digest = sha256();
    long[] sum = new long[3];
    ByteBuffer length = ByteBuffer.allocate(Integer.BYTES);
    server.scan(
        columns.stream()
            .map(column -> ", " + column.expression())
            .collect(Collectors.joining("", "SELECT 1", chunk.from())),
        row -> {
          for (int i = 0; i < columns.size(); i++) {
            byte[] value = canonical(columns.get(i), columns.get(i).read(row, i + 2));
            digest.update(length.putInt(0, value == null ? -1 : value.length).array());
            if (value != null) {
              digest.update(value);
            }
          }
          ByteBuffer hash = ByteBuffer.wrap(digest.digest());
          sum[0]++;
          sum[1] += hash.getLong();
          sum[2] += hash.getLong();
        });
    return new Checksum(sum[0], sum[1], sum[2]);
  }

  /** Servers print the same floating-point number or JSON document in different ways. */
  private static byte[] canonical(SourceTable.Column column, byte[] value) {
    if (value == null || !(column.isFloating() || column.isJson())) {
      return value;
    }
    String text = new String(value, StandardCharsets.UTF_8);
    return (column.isJson()
            ? JsonText.asReloaded(text)
            : Double.toString(Double.parseDouble(text) + 0d))
        .getBytes(StandardCharsets.UTF_8);
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is part of every JDK", e);
    }
  }
}
