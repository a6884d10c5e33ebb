package io.polarj.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
final class ReplicationSettingsTest {
  private static final long[] LOWEST = {1000, 21, 250, 500, 0, 1, 1 << 20, 1, 64 << 10};

  private static ReplicationSettings of(long[] v) {
    return new ReplicationSettings(v[0], v[1], v[2], v[3], v[4], v[5], v[6], (int) v[7], v[8]);
  }

  @ParameterizedTest
  @CsvSource({
    "0, leaseMillis",
    "1, leaseMarginMillis",
    "3, silenceMillis",
    "4, coalesceMicros",
    "5, stallMillis",
    "6, maxLagBytes",
    "7, maxReplicas",
    "8, applyStepBytes"
  })
  void eachLowerLimitIsExact(int index, String name) {
    assertThat(of(LOWEST).leaseMillis()).isEqualTo(1000);
    long[] values = LOWEST.clone();
    values[index]--;
    assertThatThrownBy(() -> of(values)).hasMessageStartingWith(name + " is " + values[index]);
  }
}
