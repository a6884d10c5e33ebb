package io.polarj.verify.storage.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.verify.storage.cluster.PauseScenario.Scope;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class PauseScenarioTest {
  private static final int RHYTHMS = 3;

  @ParameterizedTest
  @EnumSource(Scope.class)
  void writesAndElectionsProgressBetweenPauses(Scope scope) {
    for (long rhythm = 0; rhythm < RHYTHMS; rhythm++) {
      long seed = rhythm * Scope.values().length + scope.ordinal();
      LoadReport report = PauseScenario.run(seed, PauseScenario.CHAOS_MILLIS / 2);
      assertThat(report.violation()).as(report.line()).isNull();
      assertThat(report.trace().probes()).containsKey(scope.name());
    }
  }

  /**
   * The only follower lags, and needs space in its log or a full copy before the leader can serve.
   */
  @ParameterizedTest
  @ValueSource(longs = {37, 170})
  void aLaggingFollowerCatchesUpBetweenItsPauses(long seed) {
    LoadReport report = PauseScenario.run(seed, PauseScenario.CHAOS_MILLIS);
    assertThat(report.violation()).as(report.line()).isNull();
  }
}
