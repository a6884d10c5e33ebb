package io.polarj.engine.redo;

import static io.polarj.engine.redo.RecentRedo.CAPACITY;
import static io.polarj.engine.redo.RedoFormat.lsn;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RecentRedoTest {
  private final byte[] log = new byte[16 * CAPACITY];
  private final RecentRedo recent = new RecentRedo();

  private void add(int from, int to) {
    recent.add(lsn(from), MemorySegment.ofArray(log).asSlice(from, to - from));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void returnsTheNewestContiguousRangeDespiteGapsDuplicatesAndOverlaps(long seed) {
    Random random = new Random(seed);
    random.nextBytes(log);
    int start = 0;
    int end = 0;
    while (end < log.length - 3 * CAPACITY) {
      int from = random.nextInt(8) > 0 ? end : Math.max(0, end + random.nextInt(-50_000, 10_000));
      int to = from + 1 + random.nextInt(random.nextInt(100) > 0 ? 20_000 : 2 * CAPACITY);
      add(from, to);
      start = Math.max(from > end ? from : start, to - CAPACITY);
      end = Math.max(end, to);

      int first = random.nextInt(start, end);
      assertThat(Arrays.mismatch(recent.read(lsn(first), lsn(end)), range(first, end)))
          .isNegative();
      assertThat(recent.read(lsn(start), lsn(end)).length).isEqualTo(end - start);
      assertThat(recent.read(lsn(start), lsn(end + 1))).isEmpty();
      if (start > 0) {
        assertThat(recent.read(lsn(start - 1), lsn(end))).isEmpty();
      }
    }
  }

  @Test
  void limitInABlockHeaderEndsTheRangeWithThePrecedingBlock() {
    add(0, 2 * RedoFormat.PAYLOAD_BYTES);
    assertThat(recent.read(lsn(0), RedoFormat.BLOCK_BYTES + 8)).hasSize(RedoFormat.PAYLOAD_BYTES);
    assertThat(recent.read(lsn(0), Long.MAX_VALUE)).isEmpty();
  }

  @Test
  void acceptsEarlierRedoOnceCleared() {
    add(1000, 2000);
    recent.clear();
    assertThat(recent.read(lsn(1000), lsn(2000))).isEmpty();
    Arrays.fill(log, (byte) 7);
    add(500, 1500);
    assertThat(recent.read(lsn(500), lsn(1500))).isEqualTo(range(500, 1500));
  }

  private byte[] range(int from, int to) {
    return Arrays.copyOfRange(log, from, to);
  }
}
