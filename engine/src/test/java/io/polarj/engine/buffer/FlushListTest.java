package io.polarj.engine.buffer;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
final class FlushListTest {
  private static final int RECOVERED_LSN = 8;

  @Test
  void recoveredPagesAreOrderedAmongAllOthers() {
    Random random = new Random(1);
    FlushList list = new FlushList();
    List<Frame> dirty = new ArrayList<>();
    for (int step = 0; step < 20_000; step++) {
      if (random.nextInt(40) < dirty.size()) {
        Frame flushed = dirty.remove(random.nextInt(dirty.size()));
        list.beginFlush(flushed);
        list.endFlush(flushed, true);
      } else {
        dirty.add(new Frame(MemorySegment.NULL));
        dirty.getLast().open(0);
        if (random.nextInt(4) > 0) {
          list.recovered(dirty.getLast(), random.nextInt(1, RECOVERED_LSN));
        } else {
          list.dirtied(dirty.getLast(), RECOVERED_LSN + step);
        }
      }
      List<Frame> listed = new ArrayList<>();
      list.collect(listed, Integer.MAX_VALUE, Long.MAX_VALUE);
      assertThat(listed.stream().map(frame -> frame.oldestLsn).toList())
          .isEqualTo(dirty.stream().map(frame -> frame.oldestLsn).sorted().toList());
    }
  }
}
