package io.polarj.verify.differential;

import io.polarj.verify.differential.Findings.Check;
import io.polarj.verify.differential.ScratchDatabase.Answer;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Compares nested queries with their plans without rewrites, and with a reference server. */
@NullMarked
record RewriteTester(ScratchDatabase subject, @Nullable ScratchDatabase reference, long seed) {
  private static final int ROUNDS_PER_TABLE = 40;

  /** Computed columns get as many rounds as this many families of values. */
  private static final int COMPUTED_SHARE = 3;

  /** MySQL fails with it on some joins of a common table expression that has INTERSECT. */
  private static final int STORAGE_ENGINE_ERROR = 1030;

  /** Each of MySQL's strategies has wrong answers of its own, so one that agrees is enough. */
  private static final List<String> REFERENCE_SWITCHES =
      List.of("semijoin=on", "semijoin=off,materialization=off", "semijoin=off,derived_merge=off");

  Findings run(int rounds) throws SQLException {
    Findings findings = new Findings();
    Random random = new Random(seed);
    for (int done = 0; done < rounds; done += ROUNDS_PER_TABLE) {
      int family = done / ROUNDS_PER_TABLE % (VariantFamily.ALL.size() + COMPUTED_SHARE);
      NestedQueries generator =
          family < VariantFamily.ALL.size()
              ? new NestedQueryGenerator(random, VariantFamily.ALL.get(family))
              : new ComputedColumnQueries(random);
      List<String> tables = generator.tables();
      define(tables);
      for (int round = done; round < Math.min(rounds, done + ROUNDS_PER_TABLE); round++) {
        check(generator.next(), tables, findings);
      }
    }
    return findings;
  }

  private void check(NestedQueries.Case generated, List<String> tables, Findings findings)
      throws SQLException {
    define(generated.views());
    Query query = generated.query("");
    String script =
        Stream.of(tables, generated.views(), List.of(query.template()))
            .flatMap(List::stream)
            .map(sql -> new Query(sql).text(""))
            .collect(Collectors.joining(";\n"));
    Answer expected = subject.text(generated.query("/*+ NO_REWRITES() */ "), "");
    findings.compare(Check.REWRITES, script, expected, subject.text(query, ""));
    if (subject.hasBatches()) {
      findings.compare(Check.BATCHES, script, expected, subject.onBatches(query, ""));
    }
    if (reference != null && generated.hasReference()) {
      Answer answer = answerOf(reference, query, expected);
      if (answer.error() != STORAGE_ENGINE_ERROR) {
        findings.compare(Check.REFERENCE, script, answer, expected);
      }
    }
  }

  private static Answer answerOf(ScratchDatabase mysql, Query query, Answer expected)
      throws SQLException {
    List<Answer> answers = new ArrayList<>();
    for (String switches : REFERENCE_SWITCHES) {
      mysql.execute(
          "SET optimizer_switch = 'default,derived_condition_pushdown=off," + switches + "'");
      answers.add(mysql.text(new Query(forMysql(query.template())), ""));
      if (answers.getLast().equals(expected)) {
        return expected;
      }
    }
    return answers.getFirst();
  }

  private void define(List<String> statements) throws SQLException {
    for (String sql : statements) {
      subject.execute(new Query(sql).text(""));
      if (reference != null) {
        reference.execute(forMysql(sql));
      }
    }
  }

  /** MySQL can lose the WHERE of an IN subquery that looks up a column of a derived table. */
  private static String forMysql(String sql) {
    return new Query(sql).replacingMarked("COALESCE($1)").replaceAll("/\\*\\+.*?\\*/", "");
  }
}
