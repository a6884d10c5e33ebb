package io.polarj.sql.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ConnectionSlotsTest {
  private static final int LIMIT = 2;

  private final ConnectionSlots<Integer> slots = new ConnectionSlots<>();

  private boolean admitsAdministrator(int session) {
    return slots.admit(session, true, false, LIMIT);
  }

  @Test
  void silentSocketsDisplaceOnlyThoseOfTheirOwnAddress() {
    assertThat(slots.beginLogin(0, InetAddress.ofLiteral("127.0.0.2"), LIMIT)).isEmpty();
    for (int socket = 1; socket < 1000; socket++) {
      assertThat(slots.beginLogin(socket, InetAddress.getLoopbackAddress(), LIMIT).orElse(-1))
          .isEqualTo(socket < 128 ? -1 : socket - 127);
    }
    assertThat(slots.full(LIMIT)).isFalse();
  }

  @Test
  void neitherMovedSessionsNorStandbysTakeTheAdministratorsSlot() {
    IntStream.range(0, 10).forEach(slots::resume);
    assertThat(slots.admit(10, true, true, LIMIT)).isTrue();
    assertThat(admitsAdministrator(11)).isTrue();
    assertThat(admitsAdministrator(12)).isFalse();
    slots.release(11);
    assertThat(slots.admit(13, false, false, LIMIT)).isFalse();
    assertThat(admitsAdministrator(14)).isTrue();
  }

  @Test
  void theSlotIsFreeAgainOnceItsHolderIsWithinTheLimit() {
    assertThat(IntStream.range(0, 5).filter(this::admitsAdministrator)).containsExactly(0, 1, 2);
    slots.release(0);
    assertThat(IntStream.range(5, 9).filter(this::admitsAdministrator)).containsExactly(5);
  }
}
