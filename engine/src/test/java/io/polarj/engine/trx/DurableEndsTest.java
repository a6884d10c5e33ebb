package io.polarj.engine.trx;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
final class DurableEndsTest {
  @Test
  void theNewestEndIsTheHighestOneThatIsDurable() {
    Random random = new Random(1);
    DurableEnds ends = new DurableEnds(5);
    TreeSet<Long> all = new TreeSet<>(List.of(5L));
    long durableLsn = 5;
    for (int step = 0; step < 1000; step++) {
      if (random.nextBoolean()) {
        all.add(all.last() + 1 + random.nextInt(3));
        durableLsn = random.nextLong(durableLsn, all.last() + 1);
        ends.add(all.last(), durableLsn);
      } else {
        durableLsn = random.nextLong(durableLsn, all.last() + 1);
      }
      assertThat(ends.newest(durableLsn)).as("step %d", step).isEqualTo(all.floor(durableLsn));
    }
  }
}
