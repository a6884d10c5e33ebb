package io.polarj.verify.storage.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.verify.storage.fault.CrashPoint;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs hosts that compete for a volume under seeded faults. Failures report their seed. */
@Tag("heavy")
class PaxosScenarioTest {
  private static final int SEEDS = 30;

  @Test
  void nothingIsLostWhileHostsCompete() {
    int owners = 0;
    int busy = 0;
    int duplicateIds = 0;
    int fenced = 0;
    int torn = 0;
    for (long seed = 1; seed <= SEEDS; seed++) {
      PaxosReport report = PaxosScenario.run(seed);
      assertThat(report.passed()).as(report.toString()).isTrue();
      owners += report.owners();
      busy += report.busy();
      duplicateIds += report.duplicateIds();
      fenced += report.fencedWrites();
      torn += report.torn();
    }
    assertThat(owners).as("changes of the owner").isGreaterThan(10 * SEEDS);
    assertThat(busy).as("attempts refused with the owner's name").isPositive();
    assertThat(duplicateIds).as("hosts refused because of their id").isPositive();
    assertThat(fenced).as("writes refused because of their epoch").isPositive();
    assertThat(torn).as("writes torn by a death").isPositive();
  }

  @Test
  void otherHostTakesOverFromOneThatDiedAtARequest() {
    PaxosOptions calm = new PaxosOptions(5_000, false, CrashPoint.NONE, false);
    long requests = PaxosScenario.run(1, calm).requests();
    int interruptedOperations = 0;
    int readerChecks = 0;
    for (long k = 1; k <= requests; k += 20) {
      PaxosOptions dying = new PaxosOptions(5_000, false, new CrashPoint(k, false, 0), false);
      PaxosReport report = PaxosScenario.run(1, dying);
      assertThat(report.passed()).as("request " + k + ": " + report).isTrue();
      assertThat(report.kills()).as("request " + k).isEqualTo(1);
      assertThat(report.owners()).as("request " + k).isGreaterThan(1);
      interruptedOperations += report.interruptedOperations();
      readerChecks += report.readerChecks();
    }
    assertThat(interruptedOperations).as("operations cut short").isPositive();
    assertThat(readerChecks).as("reader checks between two owners").isPositive();
  }

  @Test
  void sameSeedGivesTheSameRun() {
    assertThat(PaxosScenario.run(18).toString()).isEqualTo(PaxosScenario.run(18).toString());
  }

  @Test
  void chunksThatAcceptOldEpochsAreDetected() {
    int noticed = 0;
    for (long seed = 1; seed <= 10; seed++) {
      noticed +=
          PaxosScenario.run(seed, PaxosOptions.DEFAULT.acceptingOldEpochs()).passed() ? 0 : 1;
    }
    assertThat(noticed).as("of 10 seeds").isPositive();
  }
}
