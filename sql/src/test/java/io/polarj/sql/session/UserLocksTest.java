package io.polarj.sql.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.platform.clock.SystemClock;
import io.polarj.sql.metadata.variable.GlobalVariables;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class UserLocksTest {
  private final SessionServices services =
      new SessionServices(
          TestSessions.emptyEngine(),
          new GlobalVariables(),
          new SessionRegistry(),
          SystemClock.INSTANCE,
          0);
  private final UserLocks locks = services.sessions().userLocks();
  private final Session other = new Session(2, services, false);

  @Test
  void aLockIsReclaimedOnlyOnceAndOnlyDuringTheGracePeriod() {
    locks.beginGrace(Duration.ofDays(1));
    locks.reclaim(new Session(1, services, false), Map.of("a", 2));
    assertThatThrownBy(() -> locks.reclaim(new Session(3, services, false), Map.of("a", 1)))
        .hasMessageContaining("lost");
    locks.beginGrace(Duration.ZERO);
    assertThatThrownBy(() -> locks.reclaim(new Session(3, services, false), Map.of("free", 1)))
        .hasMessageContaining("lost");
    assertThat(locks.lock("a", 0, other)).isFalse();
    assertThat(locks.releaseAll(1)).isEqualTo(2);
  }

  @Test
  void nothingIsGrantedDuringTheGracePeriod() {
    locks.beginGrace(Duration.ofDays(1));
    other.kill(false);
    assertThatThrownBy(() -> locks.lock("a", 0, other)).hasMessageContaining("interrupted");
  }

  @Test
  void aMovedLockStaysBlockedUntilTheTermEnds() {
    locks.lock("a", 0, new Session(1, services, false));
    locks.move(1);
    locks.releaseAll(1);
    assertThat(locks.lock("a", 0, other)).isFalse();
    locks.forgetMoved();
    assertThat(locks.lock("a", 0, other)).isTrue();
  }
}
