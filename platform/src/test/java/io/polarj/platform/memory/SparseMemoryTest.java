package io.polarj.platform.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
final class SparseMemoryTest {
  private static final int SLAB = 1 << 16;
  private static final int RECORD_BYTES = 16;
  private static final int COUNT = 10;

  /** The second and the third slab are written, and the others do not exist. */
  @ParameterizedTest
  @ValueSource(ints = {0, SLAB - 3, SLAB, 2 * SLAB - 4, 3 * SLAB - COUNT, 3 * SLAB - 1, 9 * SLAB})
  void aCopyHasTheFieldsOfItsRecords(int first) {
    SparseMemory memory = new SparseMemory(RECORD_BYTES);
    for (int index = SLAB; index < 3 * SLAB; index++) {
      memory.putLong(index, 0, index);
      memory.putLong(index, 8, -index);
    }
    byte[] bytes = new byte[COUNT * RECORD_BYTES + 2];
    Arrays.fill(bytes, (byte) 7);
    ByteBuffer out = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).position(1);

    memory.copyTo(first, COUNT, out);

    assertThat(out.position()).isEqualTo(bytes.length - 1);
    assertThat(new byte[] {bytes[0], bytes[bytes.length - 1]}).containsOnly(7);
    out.position(1);
    for (int index = first; index < first + COUNT; index++) {
      assertThat(out.getLong()).isEqualTo(memory.getLong(index, 0));
      assertThat(out.getLong()).isEqualTo(memory.getLong(index, 8));
    }
  }
}
