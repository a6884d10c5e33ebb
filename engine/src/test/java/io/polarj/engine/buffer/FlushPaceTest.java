package io.polarj.engine.buffer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Which pages are selected for flushing on each tick. */
class FlushPaceTest {
  private static final long TARGET_AGE = 1 << 20;
  private static final int TARGET_DIRTY = 100;
  private static final long ALL = Long.MAX_VALUE;

  private final FlushPace pace = new FlushPace(TARGET_AGE, TARGET_DIRTY);
  private long newest = 10L << 20;

  private long tick(long redo, int dirty) {
    newest += redo;
    return pace.writeBelow(newest, dirty);
  }

  @Test
  void busyEngineWritesOnlyWhatIsOlderThanTheTarget() {
    for (int i = 0; i < 50; i++) {
      assertThat(tick(FlushPace.QUIET_REDO_BYTES, 10)).isEqualTo(newest - TARGET_AGE);
    }
  }

  @Test
  void quietEngineBecomesCleanBatchByBatch() {
    tick(FlushPace.QUIET_REDO_BYTES, 10);
    int batches = 0;
    for (int i = 0; i < 5 * FlushPace.QUIET_TICKS; i++) {
      batches += tick(FlushPace.QUIET_REDO_BYTES - 1, 10) == ALL ? 1 : 0;
    }
    assertThat(batches).isEqualTo(5);
  }

  @Test
  void poolWithTooManyDirtyPagesIsWrittenWhateverTheirAge() {
    assertThat(tick(FlushPace.QUIET_REDO_BYTES, TARGET_DIRTY)).isEqualTo(newest - TARGET_AGE);
    assertThat(tick(FlushPace.QUIET_REDO_BYTES, TARGET_DIRTY + 1)).isEqualTo(ALL);
  }
}
