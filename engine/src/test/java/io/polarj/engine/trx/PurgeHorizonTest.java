package io.polarj.engine.trx;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.PurgeStatus;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PurgeHorizonTest {
  private static final long SECOND = 1_000_000_000L;

  private final PurgeHorizon horizon = new PurgeHorizon();

  private long advance(long seconds, long oldestLocal, long currentLsn) {
    return horizon.advance(
        new PurgeHold("the primary", 3, oldestLocal), currentLsn, seconds * SECOND);
  }

  @Test
  void oldestRemoteReaderHoldsPurgeAndIsNamed() {
    horizon.addRemoteHold(() -> new PurgeHold("node-2", 8, 150));
    horizon.addRemoteHold(() -> new PurgeHold("standby west", 9, 100));
    assertThat(advance(0, 200, 200)).isEqualTo(100);
    assertThat(advance(9000, 300, 300)).isEqualTo(100);
    assertThat(horizon.status(5, 9000 * SECOND))
        .isEqualTo(new PurgeStatus(5, "connection 9 on standby west", 9000));
  }

  @Test
  void limitRunsFromTheCommitAndDoesNotApplyToLocalReaders() {
    horizon.addRemoteHold(() -> new PurgeHold("node-2", 8, 100));
    horizon.waitLimit(() -> Optional.of(Duration.ofSeconds(10)));
    assertThat(advance(0, 100, 100)).isEqualTo(100);
    assertThat(advance(50, 200, 200)).isEqualTo(100);
    assertThat(advance(59, 300, 300)).isEqualTo(100);
    assertThat(advance(60, 300, 400)).isEqualTo(200);
    assertThat(advance(900, 300, 400)).isEqualTo(300);
  }
}
