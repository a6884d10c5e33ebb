package io.polarj.server.migrate;

import com.google.common.collect.RangeSet;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Copies rows from a snapshot in parallel, and stores its {@link CopyProgress} every few seconds.
 * If PolarJ crashes or fails over, only the chunks in progress are copied again. Large tables get
 * their non-unique indexes afterwards, by sorting. Single use.
 */
final class RowCopy {
  private static final long MIN_ROWS_TO_DEFER_INDEXES = 20_000;
  private static final Pattern PLAIN_KEY = Pattern.compile("(?m)^  (KEY (`(?:[^`]|``)+`) .*?),?$");

  private final Target control;
  private final Plan plan;
  private final Snapshot snapshot;
  private final List<Target> writers;
  private final Map<String, Definition> definitions;
  private final CopyProgress progress;
  private final Consumer<String> output;
  private final LongAdder rows = new LongAdder();

  RowCopy(
      Target control,
      Plan plan,
      Snapshot snapshot,
      List<Definition> definitions,
      Consumer<String> output) {
    this.control = control;
    this.plan = plan;
    this.snapshot = snapshot;
    this.output = output;
    this.definitions =
        definitions.stream()
            .filter(each -> each.kind() == Definition.Kind.TABLE)
            .collect(Collectors.toMap(Definition::qualifiedName, each -> each));
    writers = snapshot.readers().stream().map(_ -> control.another()).toList();
    progress = new CopyProgress(Objects.requireNonNullElse(plan.copied(), Map.of()));
  }

  /** Fills the empty tables. Returns the number of copied rows. */
  long start(List<SourceTable> tables) {
    tables.forEach(this::deferIndexes);
    control.execute(snapshot.position().startStatements().toArray(String[]::new));
    storeProgress();
    output.accept(
        "copying " + tables.size() + " tables from the snapshot at " + snapshot.position());
    return run(tables, chunks(tables, Map.of()), false);
  }

  /** Copies what earlier attempts have left, and the changed keys. Returns the number of rows. */
  long resume(List<SourceTable> tables, Map<String, RangeSet<BigInteger>> changed) {
    // A killed command can leave a running statement behind, for which the lock waits.
    tables.forEach(table ->
        control.execute("LOCK TABLES " + table.qualifiedName() + " READ", "UNLOCK TABLES"));
    output.accept(
        "copying the missing and changed rows from the snapshot at " + snapshot.position());
    return run(tables, chunks(tables, changed), true);
  }

  private List<SourceTable.Chunk> chunks(
      List<SourceTable> tables, Map<String, RangeSet<BigInteger>> changed) {
    return tables.stream()
        .flatMap(table ->
            table.chunks(snapshot.readers().getFirst(), progress.pending(table, changed)).stream())
        .toList();
  }

  private long run(List<SourceTable> tables, List<SourceTable.Chunk> chunks, boolean resumed) {
    long estimate = tables.stream().mapToLong(SourceTable::estimatedRows).sum();
    try {
      if (resumed) {
        // First, because an outdated row can have the unique key that another row has now.
        inParallel(
            chunks,
            (worker, chunk) -> writers.get(worker).run(session -> clear(chunk, session)),
            done -> "cleared %d of %d parts".formatted(done, chunks.size()));
      }
      inParallel(
          chunks,
          this::copy,
          done ->
              resumed
                  ? "copied %,d rows (%d of %d parts)".formatted(rows.sum(), done, chunks.size())
                  : "copied %,d of about %,d rows (%d of %d parts)"
                      .formatted(rows.sum(), Math.max(estimate, rows.sum()), done, chunks.size()));
      inParallel(
          tables,
          (worker, table) -> writers.get(worker).run(session -> buildIndexes(table, session)),
          done -> "built the indexes of %d of %d tables".formatted(done, tables.size()));
    } catch (ServerError e) {
      if (e.ofSource()) {
        storeProgress();
      }
      throw e;
    } finally {
      writers.forEach(Target::close);
    }
    storeProgress();
    return rows.sum();
  }

  private <T> void inParallel(
      List<T> tasks, BiConsumer<Integer, T> work, LongFunction<String> report) {
    LongAdder done = new LongAdder();
    Workers.run(
        writers.size(),
        tasks,
        work.andThen((_, _) -> done.increment()),
        () -> {
          storeProgress();
          output.accept(report.apply(done.sum()));
        });
  }

  private void storeProgress() {
    control.execute(plan.withCopied(progress.encode()).store(MigrationState.Phase.COPYING));
  }

  private List<MatchResult> plainKeys(SourceTable table) {
    Definition definition = definitions.get(table.qualifiedName());
    return definition == null ? List.of() : PLAIN_KEY.matcher(definition.sql()).results().toList();
  }

  /** PolarJ refuses to drop an index that a constraint needs, and the table then keeps them all. */
  private void deferIndexes(SourceTable table) {
    List<String> drops = plainKeys(table).stream().map(key -> "DROP KEY " + key.group(2)).toList();
    if (table.estimatedRows() >= MIN_ROWS_TO_DEFER_INDEXES && !drops.isEmpty()) {
      control.client().refusal(alter(table, drops));
    }
  }

  private void buildIndexes(SourceTable table, Client session) {
    Set<String> present =
        session.query("SHOW INDEX FROM " + table.qualifiedName()).stream()
            .map(row -> Client.name(row.get("Key_name")))
            .collect(Collectors.toSet());
    List<String> missing =
        plainKeys(table).stream()
            .filter(key -> !present.contains(key.group(2)))
            .map(key -> "ADD " + key.group(1))
            .toList();
    if (!missing.isEmpty()) {
      session.executeLong(alter(table, missing));
    }
  }

  private static String alter(SourceTable table, List<String> clauses) {
    return "ALTER TABLE " + table.qualifiedName() + " " + String.join(", ", clauses);
  }

  /** TRUNCATE would reset the counter, which can be above every key. */
  private static void clear(SourceTable.Chunk chunk, Client session) {
    boolean counted =
        chunk.table().columns().stream()
            .anyMatch(column -> column.extra().contains("auto_increment"));
    session.executeLong(
        chunk.isWholeTable() && !counted
            ? "TRUNCATE TABLE " + chunk.table().qualifiedName()
            : "DELETE" + chunk.from());
  }

  private void copy(int worker, SourceTable.Chunk chunk) {
    AtomicBoolean begun = new AtomicBoolean();
    LongAdder own = new LongAdder();
    writers
        .get(worker)
        .run(session -> {
          if (begun.getAndSet(true)) {
            clear(chunk, session);
            rows.add(-own.sumThenReset());
          }
          new ChunkCopy(
                  chunk,
                  session,
                  count -> {
                    own.add(count);
                    rows.add(count);
                  })
              .run(snapshot.readers().get(worker));
        });
    progress.add(chunk);
  }
}
