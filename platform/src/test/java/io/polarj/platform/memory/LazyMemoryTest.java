package io.polarj.platform.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class LazyMemoryTest {
  private static final long GIB = 1L << 30;

  @Test
  void isZeroAlignedAndWritableToItsEndAndGoneWithTheArena() {
    MemorySegment memory;
    try (Arena arena = Arena.ofShared()) {
      memory = LazyMemory.allocate(arena, 1 << 20);
      assertThat(memory.address() % 4096).isZero();
      assertThat(memory.byteSize()).isEqualTo(1 << 20);
      assertThat(memory.get(ValueLayout.JAVA_LONG, (1 << 20) - 8)).isZero();
      memory.fill((byte) 7);
      assertThat(memory.get(ValueLayout.JAVA_BYTE, (1 << 20) - 1)).isEqualTo((byte) 7);
    }
    assertThatThrownBy(() -> memory.get(ValueLayout.JAVA_BYTE, 0))
        .isInstanceOf(IllegalStateException.class);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void takesMemoryOnlyWhereItIsTouched() throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      long before = residentBytes();
      MemorySegment memory = LazyMemory.allocate(arena, 4 * GIB);
      memory.set(ValueLayout.JAVA_BYTE, 3 * GIB, (byte) 1);
      assertThat(residentBytes() - before).isLessThan(GIB);
    }
  }

  @Test
  void refusesWhatIsNotWholePages() {
    try (Arena arena = Arena.ofConfined()) {
      assertThatThrownBy(() -> LazyMemory.allocate(arena, 5000))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("5000");
    }
  }

  private static long residentBytes() throws IOException {
    return Long.parseLong(Files.readString(Path.of("/proc/self/statm")).split(" ", -1)[1]) * 4096;
  }
}
