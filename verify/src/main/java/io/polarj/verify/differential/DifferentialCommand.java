package io.polarj.verify.differential;

import io.polarj.verify.statements.HistoryOptions;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code polarj bench differential}. */
@Command(
    name = "differential",
    mixinStandardHelpOptions = true,
    showDefaultValues = true,
    description = {
      "Check a server's answers to random queries against each other and against MySQL.",
      "With --ranges, compare the access paths for random conditions with table scans.",
      "With --histories, compare whole sequences of DDL, DML, transactions and grants.",
      "Works in a temporary database on each server. Exits with 1 if answers differ."
    })
public final class DifferentialCommand implements Callable<Integer> {
  @Option(names = "--url", paramLabel = "URL", description = "JDBC URL of the server to test.")
  private String url = "jdbc:mysql://127.0.0.1:3406/?user=root";

  @Option(names = "--reference", paramLabel = "URL", description = "JDBC URL of a MySQL 8 server.")
  private String referenceUrl;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "Seed for the rows and queries, or of the first history.")
  private long seed = 1;

  @Option(
      names = "--rounds",
      paramLabel = "N",
      description = "Rounds of one query, one predicate and one join.")
  private int rounds = 1000;

  @Option(
      names = "--any-types",
      description = "Also use operands of unsuitable types and extreme values.")
  private boolean anyTypes;

  @Option(
      names = "--ranges",
      description = {
        "Make each round one statement with a random condition on indexed columns. With",
        "--reference, also report those that examine ten times as many rows as MySQL."
      })
  private boolean ranges;

  @Option(
      names = "--partitions",
      description = {
        "Like --ranges, on partitioned tables and their unpartitioned twins. With --reference,",
        "also compare the partition of each row."
      })
  private boolean partitions;

  @Option(
      names = "--rewrites",
      description = {
        "Make each round one query that nests views, CTEs and subqueries, and compare it with",
        "its plan without rewrites."
      })
  private boolean rewrites;

  @Mixin private HistoryOptions histories = new HistoryOptions();

  @Override
  public Integer call() throws InterruptedException {
    if (histories.selected()) {
      return histories.run(url, referenceUrl, seed, System.out, System.err);
    }
    if (rewrites && (ranges || partitions || anyTypes)) {
      System.err.println("--rewrites excludes --ranges, --partitions and --any-types.");
      return 2;
    }
    if (rounds < 1) {
      System.err.println("--rounds must be at least 1.");
      return 2;
    }
    try (ScratchDatabase subject = new ScratchDatabase(url);
        ScratchDatabase reference =
            referenceUrl == null ? null : new ScratchDatabase(referenceUrl)) {
      Findings findings = test(subject, reference);
      for (Findings.Finding finding : findings.all()) {
        System.out.printf(
            "%s: %s%n  expected %s%n  actual   %s%n",
            finding.check(), finding.sql(), finding.expected(), finding.actual());
      }
      System.out.printf(
          "Seed %d: %d comparisons, %d differences%n",
          seed, findings.comparisons(), findings.all().size());
      return findings.all().isEmpty() ? 0 : 1;
    } catch (SQLException e) {
      System.err.println(
          "Cannot run the test: " + e.getMessage() + ". Check --url and --reference.");
      return 2;
    }
  }

  private Findings test(ScratchDatabase subject, ScratchDatabase reference) throws SQLException {
    if (rewrites) {
      return new RewriteTester(subject, reference, seed).run(rounds);
    }
    return ranges || partitions
        ? testRanges(subject, reference)
        : testExpressions(subject, reference);
  }

  private Findings testExpressions(ScratchDatabase subject, ScratchDatabase reference)
      throws SQLException {
    DifferentialTester tester =
        new DifferentialTester(subject, reference, new QueryGenerator(seed, anyTypes));
    tester.createTables();
    return tester.run(rounds);
  }

  private Findings testRanges(ScratchDatabase subject, ScratchDatabase reference)
      throws SQLException {
    RangeTester tester = new RangeTester(subject, reference, seed, partitions);
    Findings findings = tester.run(rounds);
    System.out.println("Access paths: " + tester.paths());
    return findings;
  }
}
