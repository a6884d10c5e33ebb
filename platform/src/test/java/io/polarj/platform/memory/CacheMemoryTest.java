package io.polarj.platform.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.foreign.Arena;
import java.lang.foreign.ValueLayout;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
final class CacheMemoryTest {
  /** The kernel replaces a released page by zeros. */
  @Test
  void discardingReleasesOnlyTheLaterSlotsOfAllExtents() {
    try (Arena arena = Arena.ofConfined()) {
      CacheMemory memory = new CacheMemory(arena, 1024);
      int[] slots = {0, 65_535, 65_536, 70_000, 70_100, 131_072, 200_000};
      IntStream.of(slots).forEach(slot -> memory.slot(slot).fill((byte) 1));
      memory.discardFrom(70_001);
      assertThat(
              IntStream.of(slots).map(slot -> memory.slot(slot).get(ValueLayout.JAVA_BYTE, 1023)))
          .containsExactly(1, 1, 1, 1, 0, 0, 0);
    }
  }
}
