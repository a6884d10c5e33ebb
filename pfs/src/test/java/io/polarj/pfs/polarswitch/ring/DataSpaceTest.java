package io.polarj.pfs.polarswitch.ring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class DataSpaceTest {
  private static final int BYTES = 256 * RingArea.UNIT;

  @Test
  void rangesNeverOverlapAndAreFullyReclaimed() {
    Random random = new Random(11);
    for (int round = 0; round < 50; round++) {
      DataSpace space = new DataSpace(BYTES);
      TreeMap<Long, Long> taken = new TreeMap<>();
      for (int step = 0; step < 500; step++) {
        long bytes = (1 + random.nextInt(random.nextBoolean() ? 4 : 100)) * (long) RingArea.UNIT;
        long place = space.take(bytes);
        if (place >= 0) {
          Map.Entry<Long, Long> before = taken.floorEntry(place + bytes - 1);
          assertThat(before == null || before.getKey() + before.getValue() <= place).isTrue();
          assertThat(place + bytes).isLessThanOrEqualTo(BYTES);
          taken.put(place, bytes);
        }
        if (place < 0 || random.nextInt(3) == 0) {
          Map.Entry<Long, Long> freed =
              random.nextBoolean() ? taken.firstEntry() : taken.lastEntry();
          taken.remove(freed.getKey());
          space.release(freed.getKey(), freed.getValue());
        }
      }
      taken.forEach(space::release);
      assertThat(space.isEmpty()).isTrue();
      assertThat(space.take(BYTES)).isZero();
    }
  }
}
