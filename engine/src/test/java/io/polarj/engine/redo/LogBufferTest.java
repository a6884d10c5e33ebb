package io.polarj.engine.redo;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The log buffer when it is full. */
class LogBufferTest {
  private static final int CAPACITY = 2 * RedoFormat.MAX_GROUP_BYTES;
  private static final int GROUP_BYTES = 64;

  @AutoClose private final Arena arena = Arena.ofShared();
  private final LogBuffer buffer = new LogBuffer(arena, CAPACITY, 0);

  private static byte[] group(int filling) {
    byte[] bytes = new byte[GROUP_BYTES];
    Arrays.fill(bytes, (byte) filling);
    ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).putInt(0, GROUP_BYTES);
    return bytes;
  }

  private void fill() {
    for (int at = 0; at < CAPACITY; at += GROUP_BYTES) {
      buffer.publish(buffer.reserve(GROUP_BYTES), group(0x7f), GROUP_BYTES);
    }
  }

  @Test
  void groupWaitingForSpaceInAnExactlyFullRingDoesNotCountAsPublished() {
    fill();
    long waiting = buffer.reserve(GROUP_BYTES);
    assertThat(buffer.isFree(waiting, GROUP_BYTES)).isFalse();
    assertThat(buffer.published()).isEqualTo(waiting);
  }

  @Test
  void takingPartOfAGroupDoesNotPublishTheWaitingOnes() {
    fill();
    long first = buffer.reserve(GROUP_BYTES);
    long second = buffer.reserve(GROUP_BYTES);
    assertThat(buffer.published()).isEqualTo(first);
    buffer.take(GROUP_BYTES + GROUP_BYTES / 2);
    assertThat(buffer.published()).isEqualTo(first);
    buffer.publish(first, group(1), GROUP_BYTES);
    assertThat(buffer.isFree(second, GROUP_BYTES)).isFalse();
    // The second group's range is half zeroed, and half still holds a group that is not taken.
    assertThat(buffer.published()).isEqualTo(second);
    buffer.take(second);
    buffer.publish(second, group(2), GROUP_BYTES);
    assertThat(buffer.published()).isEqualTo(second + GROUP_BYTES);
  }
}
