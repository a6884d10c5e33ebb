package io.polarj.verify.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.bench.TestServer;
import io.polarj.engine.schema.IndexStructure;
import io.polarj.verify.differential.Findings.Check;
import io.polarj.verify.differential.Findings.Finding;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the checks that need no MySQL. {@code -Dpolarj.seed=N} selects other queries. */
@ParameterizedClass
@EnumSource(IndexStructure.class)
@Tag("heavy")
@Tag("nightly")
class DifferentialTest {
  private static final long SEED = Long.getLong("polarj.seed", 1);
  private static final int ROUNDS = Boolean.getBoolean("polarj.campaign") ? 10_000 : 200;

  @Parameter IndexStructure structure;
  private static TestServer server;

  @BeforeParameterizedClassInvocation
  static void start(IndexStructure structure, @TempDir Path directory) throws IOException {
    server = new TestServer(directory).using(structure);
  }

  @AfterParameterizedClassInvocation
  static void stop() {
    server.close();
  }

  /** Most of the work, that of the planner and of expressions, is the same on both engines. */
  private int rounds() {
    return structure == IndexStructure.LSM ? ROUNDS / 8 : ROUNDS;
  }

  private static ScratchDatabase database() throws SQLException {
    return new ScratchDatabase(server.endpoint("").url() + "?user=root");
  }

  @Test
  void plansAgreeOnOperandsOfSuitableTypes() throws SQLException {
    assertPlansAgree(false);
  }

  @Test
  void plansAgreeOnOperandsOfAnyType() throws SQLException {
    assertPlansAgree(true);
  }

  private void assertPlansAgree(boolean anyTypes) throws SQLException {
    int rounds = rounds();
    try (ScratchDatabase subject = database()) {
      DifferentialTester tester =
          new DifferentialTester(subject, null, new QueryGenerator(SEED, anyTypes));
      tester.createTables();
      Findings findings = tester.run(rounds);
      assertThat(findings.all()).as("seed %d", SEED).isEmpty();
      assertThat(findings.comparisons()).isGreaterThan(12 * rounds);
      Query runs =
          new Query(
              "SELECT VARIABLE_VALUE > "
                  + rounds
                  + " FROM performance_schema.session_status WHERE VARIABLE_NAME = 'Polarj_batch_runs'");
      assertThat(subject.text(runs, "").rows()).containsExactly("1");
    }
  }

  @Test
  void everyAccessPathAgreesWithATableScan() throws SQLException {
    try (ScratchDatabase subject = database()) {
      RangeTester tester = new RangeTester(subject, null, SEED, false);
      Findings findings = tester.run(6 * rounds());
      assertThat(findings.all()).as("seed %d", SEED).isEmpty();
      assertThat(findings.comparisons()).isGreaterThan(12 * rounds());
      if (structure == IndexStructure.LSM) {
        assertThat(tester.paths()).containsKey("range");
        return;
      }
      assertThat(tester.paths())
          .containsKeys(
              "range",
              "index_merge",
              "Using index for skip scan",
              "Using index for group-by",
              "Select tables optimized away",
              "Impossible WHERE");
    }
  }

  @Test
  void partitionedTablesAgreeWithTheirTwins() throws SQLException {
    try (ScratchDatabase subject = database()) {
      RangeTester tester = new RangeTester(subject, null, SEED, true);
      Findings findings = tester.run(6 * rounds());
      assertThat(findings.all()).as("seed %d", SEED).isEmpty();
      assertThat(findings.comparisons()).isGreaterThan(12 * rounds());
      assertThat(tester.paths()).containsKeys("pruned", "range", "ref");
    }
  }

  @Test
  void missingRowsAreReported() throws SQLException {
    try (ScratchDatabase subject = database();
        ScratchDatabase reference = database()) {
      DifferentialTester tester =
          new DifferentialTester(subject, reference, new QueryGenerator(SEED, false));
      tester.createTables();
      subject.execute("DELETE FROM " + DifferentialTester.INDEXED + " WHERE id = 1");
      reference.execute("DELETE FROM " + DifferentialTester.PLAIN + " WHERE id = 2");
      assertThat(tester.run(10).all())
          .extracting(Finding::check)
          .contains(Check.INDEX, Check.PREPARED, Check.REFERENCE)
          .doesNotContain(Check.PARTITION, Check.HASH_JOIN, Check.BATCHES, Check.INTERNAL_ERROR);
    }
  }
}
