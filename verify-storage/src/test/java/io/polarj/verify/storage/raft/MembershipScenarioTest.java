package io.polarj.verify.storage.raft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests membership changes under faults. */
class MembershipScenarioTest {
  private static final Options MEMBERS = Options.DEFAULT.reconfiguring();

  @ParameterizedTest
  @ValueSource(
      longs = {2023, 2750, 3231}) // regression: a learner waited for a copy from a departed sender
  void learnersRestartInterruptedCopies(long seed) {
    Report report = Scenario.run(seed, MEMBERS);
    assertThat(report.passed()).as(report.toString()).isTrue();
  }

  @Test
  void invariantsHoldWhileMembersChange() {
    int memberships = 0;
    for (long seed = 1; seed <= 30; seed++) {
      Report report = Scenario.run(seed, MEMBERS);
      assertThat(report.passed()).as(report.toString()).isTrue();
      memberships += report.memberships();
    }
    assertThat(memberships).as("changes that became final").isGreaterThan(40);
  }

  @ParameterizedTest
  @ValueSource(
      longs = {112, 2034, 5005}) // regression: waited forever for a copy, a leader, and a copy
  void replacedDisksAreFilledAgain(long seed) {
    Report report = Scenario.run(seed, MEMBERS.replacingDisks());
    assertThat(report.passed()).as(report.toString()).isTrue();
  }

  @Test
  void sameSeedGivesTheSameRunEventForEvent() {
    assertThat(Scenario.run(7, MEMBERS)).isEqualTo(Scenario.run(7, MEMBERS));
  }
}
