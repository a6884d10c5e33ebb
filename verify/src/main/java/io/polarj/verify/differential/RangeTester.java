package io.polarj.verify.differential;

import static io.polarj.verify.differential.DifferentialTester.INDEXED;
import static io.polarj.verify.differential.DifferentialTester.PLAIN;

import io.polarj.verify.differential.Findings.Check;
import io.polarj.verify.differential.Findings.Finding;
import io.polarj.verify.differential.ScratchDatabase.Answer;
import io.polarj.verify.prepared.Binding;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Runs statements with random conditions on indexed tables, and compares each access path with a
 * table scan. With a reference server, it also compares the numbers of rows examined. If the
 * indexed table is partitioned, the scan reads its unpartitioned twin, and the reference must place
 * every row in the same partition.
 */
final class RangeTester {
  private static final int STATEMENTS_PER_TABLE = 300;
  private static final int STATEMENTS_PER_PARTITIONING = 60;
  private static final int STATEMENTS_PER_SHAPE = 3;
  private static final int EXAMINED_RATIO = 10;

  /** Smaller counts of the reference are rounded up to this one. */
  private static final int MIN_REFERENCE_ROWS = 4;

  private static final Pattern PARTITION_LIST = Pattern.compile("\\|p\\d[\\w,]*\\|");

  private static final List<String> PATHS =
      List.of(
          "Impossible WHERE",
          "Select tables optimized away",
          "Using index for group-by",
          "Using index for skip scan",
          "|index_merge|",
          "|range|",
          "|ref|");

  private final ScratchDatabase subject;
  private final ScratchDatabase reference;
  private final boolean partitioned;
  private final Random random;
  private final Findings findings = new Findings();
  private final Map<String, Integer> paths = new TreeMap<>();
  private String definition;
  private int partitionCount;

  /** {@code reference} is null for a run that checks the subject only against itself. */
  RangeTester(ScratchDatabase subject, ScratchDatabase reference, long seed, boolean partitioned) {
    this.partitioned = partitioned;
    this.subject = subject;
    this.reference = reference;
    this.random = new Random(seed);
  }

  Findings run(int statements) throws SQLException {
    IndexedTable table = null;
    long shape = 0;
    for (int i = 0; i < statements; i++) {
      if (i % (partitioned ? STATEMENTS_PER_PARTITIONING : STATEMENTS_PER_TABLE) == 0) {
        table = createTable();
      }
      boolean newShape = i % STATEMENTS_PER_SHAPE == 0;
      shape = newShape ? random.nextLong() : shape;
      check(new RangeGenerator(table, shape, random).generate(), newShape);
    }
    return findings;
  }

  /** How often EXPLAIN named each kind of access path, for the first statement of each shape. */
  Map<String, Integer> paths() {
    return Collections.unmodifiableMap(paths);
  }

  private IndexedTable createTable() throws SQLException {
    IndexedTable table = new IndexedTable(random, partitioned);
    List<String> statements = table.statements(PLAIN, INDEXED);
    definition = statements.get(2);
    executeEverywhere(statements);
    if (partitioned) {
      PartitionGenerator generator = new PartitionGenerator(subject, random, table.partitioning());
      String clause = generator.clause();
      definition += " " + clause;
      executeEverywhere(List.of("ALTER TABLE " + INDEXED + " " + clause));
      executeEverywhere(generator.changes(INDEXED));
      executeEverywhere(List.of("ANALYZE TABLE " + INDEXED));
      checkPlacement();
    }
    return table;
  }

  private void executeEverywhere(List<String> statements) throws SQLException {
    for (String statement : statements) {
      try {
        subject.execute(statement);
        if (reference != null) {
          reference.execute(statement);
        }
      } catch (SQLException e) {
        throw new SQLException(e.getMessage() + " in " + statement + " after " + definition, e);
      }
    }
  }

  private void checkPlacement() throws SQLException {
    Query leaves =
        new Query(
            """
            SELECT IFNULL(SUBPARTITION_NAME, PARTITION_NAME) FROM information_schema.PARTITIONS
            WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = '#table'\
            """);
    partitionCount = subject.text(leaves, INDEXED).rows().size();
    for (String leaf :
        reference == null ? List.<String>of() : reference.text(leaves, INDEXED).rows()) {
      Query rows = new Query("SELECT id FROM #table PARTITION (" + leaf + ")");
      compare(Check.REFERENCE, rows, reference.text(rows, INDEXED), subject.text(rows, INDEXED));
    }
  }

  private void check(RangeGenerator.Case generated, boolean newShape) throws SQLException {
    Query query = hinted(generated.query(), "");
    String force = " FORCE INDEX (" + String.join(", ", generated.indexes()) + ")";
    // Adding 0 hides the whole condition from the planner.
    Query hidden = new Query(query.template().replace(RangeGenerator.WHERE, " WHERE 0 + ("));
    Answer scanned = subject.text(hidden, PLAIN);
    long before = reference == null ? 0 : subject.rowsExamined();
    Answer chosen = subject.text(query, INDEXED);
    if (reference != null && !partitioned && !chosen.failed()) {
      checkRowsExamined(query, subject.rowsExamined() - before);
    }
    compare(Check.INDEX, query, scanned, chosen);
    if (subject.hasBatches()) {
      compare(Check.BATCHES, query, scanned, subject.onBatches(query, INDEXED));
    }
    Query forced = hinted(generated.query(), force);
    compare(Check.INDEX, forced, scanned, subject.text(forced, INDEXED));
    if (generated.changes() != null) {
      checkChanges(hinted(generated.changes(), newShape ? "" : force), scanned);
    }
    if (newShape) {
      for (Binding binding : query.distinctBindings()) {
        findings.compare(
            Check.PREPARED,
            query.describe(INDEXED, binding) + "\n  after    " + definition,
            query.equalsLiterals(binding) ? scanned : subject.prepared(hidden, PLAIN, binding),
            subject.prepared(query, INDEXED, binding));
      }
      String plan = plan(query);
      if (partitioned
          && PARTITION_LIST
              .matcher(plan)
              .results()
              .anyMatch(list -> list.group().split(",", -1).length < partitionCount)) {
        paths.merge("pruned", 1, Integer::sum);
      }
      PATHS.stream()
          .filter(plan::contains)
          .findFirst()
          .ifPresent(path -> paths.merge(path.replace("|", ""), 1, Integer::sum));
    }
  }

  private String plan(Query query) throws SQLException {
    return subject.text(new Query("EXPLAIN " + query.template()), INDEXED).rows().toString();
  }

  private static Query hinted(Query query, String hint) {
    return new Query(query.template().replace("#hint", hint));
  }

  /** The update must change each selected row once, although it moves rows in the indexes. */
  private void checkChanges(Query update, Answer selected) throws SQLException {
    subject.execute("BEGIN");
    Answer changed = subject.update(update, INDEXED);
    if (!changed.failed()) {
      changed =
          subject.text(new Query("SELECT IF(hits = 1, id, -id) FROM #table WHERE hits"), INDEXED);
    }
    subject.execute("ROLLBACK");
    compare(Check.INDEX, update, selected, changed);
  }

  private void checkRowsExamined(Query query, long examined) throws SQLException {
    if (examined <= EXAMINED_RATIO * MIN_REFERENCE_ROWS) {
      return;
    }
    long before = reference.rowsExamined();
    Answer answer = reference.text(query, INDEXED);
    long expected = reference.rowsExamined() - before;
    if (!answer.failed() && examined > EXAMINED_RATIO * expected) {
      findings.add(
          new Finding(
              Check.ROWS_EXAMINED,
              reproduction(query),
              expected + " rows examined",
              examined + " rows examined by " + plan(query)));
    }
  }

  private void compare(Check check, Query query, Answer expected, Answer actual) {
    findings.compare(check, reproduction(query), expected, actual);
  }

  private String reproduction(Query query) {
    return query.text(INDEXED) + "\n  after    " + definition;
  }
}
