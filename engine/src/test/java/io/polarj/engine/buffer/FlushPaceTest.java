package io.polarj.engine.buffer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

/** Drives the pace with a model of the flush list. */
class FlushPaceTest {
  private static final long TICK_NANOS = 50_000_000L;
  private static final int CHANGES_PER_TICK = 500;
  private static final int CHANGE_BYTES = 200;
  private static final int TICKS_PER_AGE = 200;
  private static final long TARGET_AGE = (long) TICKS_PER_AGE * CHANGES_PER_TICK * CHANGE_BYTES;
  private static final int TARGET_DIRTY = 50_000;

  private final FlushPace pace = new FlushPace(TARGET_AGE, () -> TARGET_DIRTY, 0, 0);

  /** Page to oldest modification, the oldest first. */
  private final SequencedMap<Long, Long> dirty = new LinkedHashMap<>();

  private long nanos;
  private long lsn;

  private int tick(int changes, LongUnaryOperator pageOfChange) {
    for (int i = 0; i < changes; i++, lsn += CHANGE_BYTES) {
      dirty.putIfAbsent(pageOfChange.applyAsLong(lsn / CHANGE_BYTES), lsn);
    }
    nanos += TICK_NANOS;
    int due = pace.due(nanos, lsn, dirty.isEmpty() ? 0 : lsn - oldestLsn(), dirty.size());
    for (int i = 0; i < due; i++) {
      dirty.pollFirstEntry();
    }
    pace.written(due);
    assertThat(oldestLsn()).isGreaterThanOrEqualTo(pace.overdueBelow(lsn));
    return due;
  }

  private long oldestLsn() {
    return dirty.isEmpty() ? lsn : dirty.firstEntry().getValue();
  }

  @Test
  void recoveryPausesOnlyForWritersAndUntilItsPagesAreDue() {
    assertThat(pace.recoveryPauseNanos(TARGET_AGE - 1, FlushPace.QUIET_REDO_BYTES)).isPositive();
    assertThat(pace.recoveryPauseNanos(TARGET_AGE - 1, FlushPace.QUIET_REDO_BYTES - 1)).isZero();
    assertThat(pace.recoveryPauseNanos(TARGET_AGE, FlushPace.QUIET_REDO_BYTES)).isZero();
  }

  @Test
  void pagesThatWereDirtiedTogetherAreWrittenEvenly() {
    int pages = 4000;
    tick(pages, change -> change % pages);
    for (int i = 0; i < 5 * TICKS_PER_AGE; i++) {
      assertThat(tick(CHANGES_PER_TICK, change -> change % pages)).isBetween(18, 30);
    }
  }

  @Test
  void theRateFollowsTheRedo() {
    tick(4000, change -> change);
    assertThat(tick(CHANGES_PER_TICK, _ -> 0)).isBetween(18, 20);
    assertThat(tick(4 * CHANGES_PER_TICK, _ -> 0)).isBetween(72, 80);
  }

  @Test
  void aLoadIsWrittenAsFastAsItFillsPages() {
    int written = 0;
    for (int i = 0; i < 10 * TICKS_PER_AGE; i++) {
      written = tick(CHANGES_PER_TICK, change -> change / 10);
    }
    assertThat(written).isBetween(49, 51);
  }

  @Test
  void anIdleEngineBecomesCleanInSteps() {
    tick(1000, change -> change);
    for (int i = 0; i < 20; i++) {
      assertThat(tick(0, _ -> 0)).isLessThanOrEqualTo(FlushPace.QUIET_PAGES);
    }
    assertThat(dirty).isEmpty();
  }

  @Test
  void pagesAboveTheDirtyLimitAreDueAtOnce() {
    assertThat(pace.due(0, 0, 0, TARGET_DIRTY)).isZero();
    assertThat(pace.due(0, 0, 0, TARGET_DIRTY + 7)).isEqualTo(7);
  }
}
