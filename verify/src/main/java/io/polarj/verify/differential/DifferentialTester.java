package io.polarj.verify.differential;

import io.polarj.verify.differential.Findings.Check;
import io.polarj.verify.differential.ScratchDatabase.Answer;
import io.polarj.verify.prepared.Binding;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Runs random queries on two tables with the same rows, one of them indexed, and reports answers
 * that disagree with each other or with a reference server.
 */
final class DifferentialTester {
  static final String PLAIN = "plain";
  static final String INDEXED = "indexed";
  private static final int ROWS = 24;

  private final ScratchDatabase subject;
  private final ScratchDatabase reference;
  private final QueryGenerator generator;
  private final Findings findings = new Findings();

  /** {@code reference} is null for a run that checks the subject only against itself. */
  DifferentialTester(ScratchDatabase subject, ScratchDatabase reference, QueryGenerator generator) {
    this.subject = subject;
    this.reference = reference;
    this.generator = generator;
  }

  void createTables() throws SQLException {
    List<TypeFamily.Column> all = TypeFamily.allColumns();
    String columns =
        all.stream().map(TypeFamily.Column::definition).collect(Collectors.joining(", "));
    String keys =
        all.stream()
            .filter(column -> !TypeFamily.JSON.columns().contains(column))
            .map(column ->
                column.name().equals("i") ? "KEY (i, s(1))" : "KEY (" + column.name() + ", i)")
            .collect(Collectors.joining(", "));
    String rows =
        IntStream.rangeClosed(1, ROWS).mapToObj(generator::row).collect(Collectors.joining(", "));
    for (ScratchDatabase database :
        reference == null ? List.of(subject) : List.of(subject, reference)) {
      database.execute("CREATE TABLE %s (id INT, %s)".formatted(PLAIN, columns));
      database.execute(
          "CREATE TABLE %s (id INT PRIMARY KEY, %s, %s)".formatted(INDEXED, columns, keys));
      database.execute("INSERT INTO " + PLAIN + " VALUES " + rows);
      database.execute("INSERT INTO " + INDEXED + " SELECT * FROM " + PLAIN);
    }
  }

  Findings run(int rounds) throws SQLException {
    for (int round = 0; round < rounds; round++) {
      Query query = generator.query();
      checkReference(query, checkPlans(query));
      checkPredicate(generator.predicate(2));
      checkJoin(generator.joinCondition());
    }
    return findings;
  }

  private Answer checkPlans(Query query) throws SQLException {
    Answer scanned = subject.text(query, PLAIN);
    Answer indexed = subject.text(query, INDEXED);
    compare(Check.INDEX, query, scanned, indexed);
    checkPrepared(query, indexed);
    checkBatches(query, PLAIN, scanned);
    checkBatches(query, INDEXED, indexed);
    return scanned;
  }

  /** The tables are so small that the planner chooses rows for them. */
  private void checkBatches(Query query, String table, Answer onRows) throws SQLException {
    if (subject.hasBatches()) {
      findings.compare(Check.BATCHES, query.text(table), onRows, subject.onBatches(query, table));
    }
  }

  private void checkPrepared(Query query, Answer withLiterals) throws SQLException {
    for (Binding binding : query.distinctBindings()) {
      Answer actual = subject.prepared(query, INDEXED, binding);
      Answer expected =
          query.equalsLiterals(binding) ? withLiterals : subject.prepared(query, PLAIN, binding);
      String sql = query.describe(INDEXED, binding);
      findings.compare(Check.PREPARED, sql, expected, actual);
      // The answer of the literals is always right. MySQL misreads some TIME and YEAR parameters.
      if (reference != null && !expected.trimmed().equals(withLiterals.trimmed())) {
        findings.compare(
            Check.PREPARED_REFERENCE,
            sql,
            reference.prepared(query, PLAIN, binding).trimmed(),
            expected.trimmed());
      }
    }
  }

  private void checkReference(Query query, Answer answer) throws SQLException {
    if (reference != null) {
      compare(Check.REFERENCE, query, reference.text(query, PLAIN), answer);
    }
  }

  /** Each row satisfies exactly one of p, NOT p and p IS NULL: the one that p evaluates to. */
  private void checkPredicate(String predicate) throws SQLException {
    Query values = new Query("SELECT id, " + predicate + " FROM #table");
    Query partition =
        new Query(
            String.join(
                " UNION ALL ",
                "SELECT id, 1 FROM #table WHERE " + predicate,
                "SELECT id, 0 FROM #table WHERE NOT " + predicate,
                "SELECT id, NULL FROM #table WHERE " + predicate + " IS NULL"));
    Answer evaluated = subject.text(values, PLAIN);
    compare(Check.PARTITION, values, evaluated, checkPlans(partition));
    checkReference(values, evaluated);
    checkBatches(values, PLAIN, evaluated);
  }

  /** Adding 0 hides the equality from the planner, which then compares every pair of rows. */
  private void checkJoin(String condition) throws SQLException {
    Query join = new Query("SELECT p.id, q.id FROM #table p JOIN #table q ON (" + condition + ")");
    compare(
        Check.HASH_JOIN,
        join,
        subject.text(new Query(join.template() + " + 0"), PLAIN),
        checkPlans(join));
  }

  private void compare(Check check, Query query, Answer expected, Answer actual) {
    String table = check == Check.INDEX ? INDEXED : PLAIN;
    findings.compare(check, query.text(table), expected, actual);
  }
}
