package io.polarj.verify.storage.raft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the production replica under seeded faults. Failures report their seed. */
class RaftScenarioTest {
  private static final int SEEDS = 30;

  @Test
  void invariantsHoldForASampleOfSeeds() {
    for (long seed = 1000; seed < 1000 + SEEDS; seed++) {
      Report report = Scenario.run(seed, Options.DEFAULT);
      assertThat(report.passed()).as(report.toString()).isTrue();
      assertThat(report.finished()).as(report.toString()).isPositive();
    }
  }

  /**
   * Regression seeds. 1, 15: a merge saw only part of a long uncommitted log and dropped a
   * committed entry. 108: a retry of a request that was not logged yet was acknowledged. 8895:
   * entries were reapplied while a newer one was being applied. 9911: the history checker could not
   * reach a verdict. 11430: a voter trimmed entries that it had to report while its vote was being
   * persisted.
   */
  @ParameterizedTest
  @ValueSource(longs = {1, 15, 26, 37, 108, 8895, 9911, 11430})
  void regressionSeedsPass(long seed) {
    assertThat(Scenario.run(seed, Options.DEFAULT).violation()).isNull();
  }

  /** Regression: a learner was promoted although it had lost its disk, unknown to the leader. */
  @Test
  void learnerIsPromotedOnlyIfItResponds() {
    assertThat(Scenario.run(17229, Options.DEFAULT.replacingDisks()).violation()).isNull();
  }

  @Test
  void sameSeedGivesTheSameRunEventForEvent() {
    Report first = Scenario.run(42, Options.DEFAULT);
    assertThat(Scenario.run(42, Options.DEFAULT)).isEqualTo(first);
    assertThat(Scenario.run(43, Options.DEFAULT).traceHash()).isNotEqualTo(first.traceHash());
  }
}
