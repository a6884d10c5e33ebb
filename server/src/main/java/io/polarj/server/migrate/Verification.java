package io.polarj.server.migrate;

import io.polarj.server.migrate.MigrationState.Phase;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Compares the definitions, counters and rows of the source and PolarJ, while both go on.
 * Replication pauses at the position of a source snapshot, only until PolarJ's own snapshots are
 * open. The outcome is stored for {@link Cutover}. Single use.
 */
final class Verification {

  private final Target target;
  private final String password;
  private final int threads;
  private final Duration timeout;
  private final Consumer<String> output;
  private final Set<String> differences = new ConcurrentSkipListSet<>();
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
        databases.forEach(database ->
            target.run(session -> {
              new SchemaComparison(source, session, database, differences::add, differences::add)
                  .run();
              Stopwords.compare(source, session, database, differences::add);
            }));
        Counters counters = target.call(session -> new Counters(source, session, databases));
        counters.compare(
            state.plan().audit().counters(),
            differences::add,
            text -> output.accept("warning: " + text));
        compareRows(
            snapshot,
            SourceTable.readAll(source, databases),
            target.call(session -> SourceTable.readAll(session, databases)));

        if (differences.isEmpty()) {
          store(state, counters.reached());
          output.accept(
              "equal: %,d rows in %d tables, at %s"
                  .formatted(rows.sum(), tables.size(), snapshot.position()));
        }
      }
    } finally {
      localReaders.forEach(Target::close);
      if (!differences.isEmpty()) {
        differences.forEach(text -> output.accept("differs: " + text));
        store(state, state.plan().audit().counters());
      }
    }
    return differences.isEmpty();
  }

  private void store(MigrationState state, Map<String, BigInteger> counters) {
    if (state.phase() == Phase.FOLLOWING) {
      target.execute(
          state
              .plan()
              .withAudit(new Plan.Audit(differences.size(), counters))
              .store(Phase.FOLLOWING));
    }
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
            .execute(Snapshot.REPEATABLE_READ, Client.UNCONVERTED_RESULTS, Snapshot.BEGIN);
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

  private void compareRows(
      Snapshot snapshot, List<SourceTable> sourceTables, List<SourceTable> localTables) {
    Map<String, SourceTable> local =
        localTables.stream().collect(Collectors.toMap(SourceTable::qualifiedName, table -> table));
    List<SourceTable.Chunk> chunks = new ArrayList<>();
    for (SourceTable table : sourceTables) {
      SourceTable copy = local.get(table.qualifiedName());

      if (copy != null && columns(copy).equals(columns(table))) {
        chunks.addAll(table.chunks(snapshot.readers().getFirst()));
      } else if (copy != null) {
        differences.add("table " + table + " has other columns, so its rows were not compared");
      }
    }
    Workers.run(
        threads,
        chunks,
        (worker, chunk) -> {
          RowChecksum there = RowChecksum.of(snapshot.readers().get(worker), chunk);
          RowChecksum here = RowChecksum.of(localReaders.get(worker).client(), chunk);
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

  private static List<String> columns(SourceTable table) {
    return table.columns().stream().map(column -> column.name() + " " + column.isJson()).toList();
  }
}
