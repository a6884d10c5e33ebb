package io.polarj.sql.memory;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
final class MemoryPoolTest {
  private static final long LIMIT = 512 << 20;

  private final MemoryPool pool = new MemoryPool(LIMIT);

  private ConnectionMemory connect(String user) {
    ConnectionMemory memory = new ConnectionMemory(pool);
    memory.user(user + "@localhost");
    return memory;
  }

  private ConnectionMemory fill(String user) {
    ConnectionMemory memory = connect(user);
    for (long bytes = LIMIT; bytes > 0; ) {
      bytes = memory.tryTake(bytes) ? bytes : bytes / 2;
    }
    return memory;
  }

  @Test
  void aGreedyConnectionLeavesRoomForTheOthersOfItsUser() {
    assertThat(fill("app").usedBytes()).isGreaterThanOrEqualTo(LIMIT / 4 * 3);
    for (int i = 0; i < 64; i++) {
      assertThat(connect("app").tryTake(LIMIT / 512)).isTrue();
    }
  }

  @Test
  void manyGreedyConnectionsLeaveRoomForOtherUsersAndTheGuarantee() {
    for (int i = 0; i < 1000; i++) {
      var _ = fill("app");
    }
    assertThat(pool.usedBytes()).isEqualTo(LIMIT / 8 * 7);
    assertThat(connect("app").tryTake(ConnectionMemory.GUARANTEED_BYTES)).isTrue();
    assertThat(connect("other").tryTake(LIMIT / 32)).isTrue();
  }

  @Test
  void aGreedyUserLeavesMemoryForTheBuffersOfOthers() {
    var _ = fill("app");
    assertThat(connect("app").allocate().tryGrow(LIMIT / 64)).isFalse();
    Allocation buffer = connect("other").allocate();
    assertThat(buffer.tryGrow(LIMIT / 16)).isTrue();
    assertThat(buffer.tryGrow(LIMIT / 64)).isFalse();
  }

  @Test
  void aClosedConnectionHasReturnedEverything() {
    ConnectionMemory memory = connect("app");
    Allocation allocation = memory.allocate(LIMIT / 2);
    memory.user("other@localhost");
    memory.close();
    allocation.resize(LIMIT / 4);
    allocation.resize(LIMIT / 3);
    assertThat(pool.usedBytes()).isZero();
  }
}
