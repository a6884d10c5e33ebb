package io.polarj.bench.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SampleTest {
  @Test
  void pairsMeasurementsOfTheSameRound() {
    Sample added =
        Sample.of(
            List.of(100, 900, 300),
            List.of(101, 905, 303),
            Integer::doubleValue,
            (base, all) -> all - base);
    assertThat(added.median()).isEqualTo(3);
    assertThat(added.withInterval()).isEqualTo("3 (1 to 5)");
  }

  @Test
  void intervalHasAbout95PercentCoverage() {
    Random random = new Random(5);
    int held = 0;
    for (int trial = 0; trial < 1000; trial++) {
      double[] rounds = random.doubles(101, -1000, 1000).toArray();
      String[] ends = Sample.of(rounds).withInterval().split("[( )]+", -1);
      held += Integer.parseInt(ends[1]) <= 0 && 0 <= Integer.parseInt(ends[3]) ? 1 : 0;
    }
    assertThat(held).isBetween(930, 985);
  }

  @Test
  void rejectsAnEmptySample() {
    assertThatThrownBy(Sample::of).isInstanceOf(IllegalArgumentException.class);
  }
}
