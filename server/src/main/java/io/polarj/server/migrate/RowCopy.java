package io.polarj.server.migrate;

import io.polarj.sql.error.SqlError;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Copies all rows from a snapshot in parallel. If PolarJ crashes or fails over, only the chunks in
 * progress are copied again. Large tables get their non-unique indexes afterwards, by sorting.
 */
final class RowCopy {
  private static final long MIN_ROWS_TO_DEFER_INDEXES = 20_000;
  private static final Pattern PLAIN_KEY = Pattern.compile("(?m)^  (KEY (`(?:[^`]|``)+`) .*?),?$");

  private final Target control;
  private final Consumer<String> output;
  private final LongAdder rows = new LongAdder();

  RowCopy(Target control, Consumer<String> output) {
    this.control = control;
    this.output = output;
  }

  /** Returns the number of rows. */
  long run(Snapshot snapshot, List<SourceTable> tables, List<Definition> definitions) {
    List<Client> readers = snapshot.readers();
    List<SourceTable.Chunk> chunks =
        tables.stream().flatMap(table -> table.chunks(readers.getFirst()).stream()).toList();
    List<String> indexBuilds = deferIndexes(tables, definitions);
    long estimate = tables.stream().mapToLong(SourceTable::estimatedRows).sum();
    List<Target> writers = readers.stream().map(_ -> control.another()).toList();
    LongAdder done = new LongAdder();
    try {
      Workers.run(
          readers.size(),
          chunks,
          (worker, chunk) -> {
            copy(chunk, readers.get(worker), writers.get(worker));
            done.increment();
          },
          () ->
              output.accept(
                  "copied %,d of about %,d rows (%d of %d parts)"
                      .formatted(
                          rows.sum(), Math.max(estimate, rows.sum()), done.sum(), chunks.size())));
      done.reset();
      Workers.run(
          writers.size(),
          indexBuilds,
          (worker, statement) -> {
            buildIndexes(statement, writers.get(worker));
            done.increment();
          },
          () ->
              output.accept(
                  "built the indexes of %d of %d tables"
                      .formatted(done.sum(), indexBuilds.size())));
    } finally {
      writers.forEach(Target::close);
    }
    return rows.sum();
  }

  /** PolarJ refuses to drop an index that a constraint needs, and the table then keeps them all. */
  private List<String> deferIndexes(List<SourceTable> tables, List<Definition> definitions) {
    Set<String> large =
        tables.stream()
            .filter(table -> table.estimatedRows() >= MIN_ROWS_TO_DEFER_INDEXES)
            .map(SourceTable::qualifiedName)
            .collect(Collectors.toSet());
    List<String> builds = new ArrayList<>();
    for (Definition table : definitions) {
      if (table.kind() == Definition.Kind.TABLE && large.contains(table.qualifiedName())) {
        String drops = clauses(table, "DROP KEY ", 2);
        String alter = "ALTER TABLE " + table.qualifiedName() + " ";
        if (!drops.isEmpty() && control.client().refusal(alter + drops).isEmpty()) {
          builds.add(alter + clauses(table, "ADD ", 1));
        }
      }
    }
    return builds;
  }

  private static String clauses(Definition table, String verb, int group) {
    return PLAIN_KEY
        .matcher(table.sql())
        .results()
        .map(key -> verb + key.group(group))
        .collect(Collectors.joining(", "));
  }

  private void copy(SourceTable.Chunk chunk, Client reader, Target writer) {
    AtomicBoolean begun = new AtomicBoolean();
    LongAdder own = new LongAdder();
    writer.call(session -> {
      if (begun.getAndSet(true)) {
        session.executeLong(
            chunk.condition().isEmpty()
                ? "TRUNCATE TABLE " + chunk.table().qualifiedName()
                : "DELETE" + chunk.from());
        rows.add(-own.sumThenReset());
      }
      new ChunkCopy(
              chunk,
              session,
              count -> {
                own.add(count);
                rows.add(count);
              })
          .run(reader);
      return null;
    });
  }

  private static void buildIndexes(String statement, Target writer) {
    AtomicBoolean begun = new AtomicBoolean();
    writer.call(session -> {
      boolean repeated = begun.getAndSet(true);
      try {
        session.executeLong(statement);
      } catch (ServerError e) {
        if (!repeated || e.code() != SqlError.DUP_KEYNAME.code()) {
          throw e;
        }
      }
      return null;
    });
  }
}
