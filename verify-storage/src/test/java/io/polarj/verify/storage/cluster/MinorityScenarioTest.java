package io.polarj.verify.storage.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.verify.storage.cluster.MinorityScenario.Impairment;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class MinorityScenarioTest {
  @ParameterizedTest
  @EnumSource(Impairment.class)
  void impairedNodeStallsNoWriteAndCatchesUp(Impairment impairment) {
    LoadReport report = MinorityScenario.run(impairment.ordinal(), MinorityScenario.CHAOS_MILLIS);

    assertThat(report.violation()).as(report.line()).isNull();
    assertThat(report.trace().probes()).containsKey(impairment.name());
  }
}
