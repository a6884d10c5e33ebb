package io.polarj.platform.spill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExternalSorterTest {
  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(longs = {1, 5_000, 300_000, 1 << 30})
  void sortsStablyWithAnyMemoryLimit(long memoryBytes) {
    SpillSpace space = new SpillSpace(directory, Long.MAX_VALUE);
    List<byte[]> keys = keys(new Random(memoryBytes), memoryBytes == 1 ? 2_000 : 20_000);
    List<Integer> order = new ArrayList<>();
    try (ExternalSorter sorter = new ExternalSorter(space, memoryBytes, () -> {})) {
      for (int i = 0; i < keys.size(); i++) {
        sorter.add(keys.get(i), ByteBuffer.allocate(4).putInt(i).array());
      }
      sorter
          .sorted()
          .forEachRemaining(entry -> {
            int number = ByteBuffer.wrap(entry.value()).getInt();
            assertThat(entry.key()).isEqualTo(keys.get(number));
            order.add(number);
          });
    }
    assertThat(order)
        .isEqualTo(
            IntStream.range(0, keys.size())
                .boxed()
                .sorted((a, b) -> Arrays.compareUnsigned(keys.get(a), keys.get(b)))
                .toList());
    assertThat(space.createdFiles() > 0).isEqualTo(memoryBytes < 1 << 30);
    assertThat(space.openFiles()).isZero();
    assertThat(space.usedBytes()).isZero();
  }

  @Test
  void cancelledMergePassLeavesNoFile() {
    SpillSpace space = new SpillSpace(directory, Long.MAX_VALUE);
    Runnable cancelInMergePass =
        () -> {
          if (space.openFiles() == 2) {
            throw new CancellationException();
          }
        };
    try (ExternalSorter sorter = new ExternalSorter(space, 10_000, cancelInMergePass)) {
      keys(new Random(1), 10_000).forEach(key -> sorter.add(key, key));
      assertThatThrownBy(sorter::sorted).isInstanceOf(CancellationException.class);
    }
    assertThat(space.openFiles()).isZero();
  }

  /** Keys with many ties, prefixes of each other, zero bytes, and a few larger than any buffer. */
  private static List<byte[]> keys(Random random, int count) {
    byte[] alphabet = {0, 1, (byte) 0xff};
    List<byte[]> keys = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      byte[] key = new byte[i % 999 == 0 ? 70_000 : random.nextInt(14)];
      for (int at = Math.max(0, key.length - 8); at < key.length; at++) {
        key[at] = alphabet[random.nextInt(alphabet.length)];
      }
      keys.add(key);
    }
    return keys;
  }
}
