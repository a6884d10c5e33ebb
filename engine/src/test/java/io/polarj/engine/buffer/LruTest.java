package io.polarj.engine.buffer;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LruTest {
  private final Lru lru = new Lru(1000);

  /** The least recently used first. */
  private final List<Frame> frames = Stream.generate(this::addDirty).limit(1000).toList();

  private Frame addDirty() {
    Frame frame = new Frame(MemorySegment.NULL);
    frame.open(0);
    frame.oldestLsn = 1;
    lru.add(frame, true);
    return frame;
  }

  private static List<Frame> clean(List<Frame> dirty) {
    dirty.forEach(frame -> frame.oldestLsn = 0);
    return dirty;
  }

  @Test
  void coolingContinuesWhereItStoppedAndKeepsTheOrder() {
    for (int from = 0; from < 500; from += 50) {
      assertThat(clean(lru.cool(1000, 50))).isEqualTo(frames.subList(from, from + 50));
    }
    assertThat(lru.coldCount()).isEqualTo(500);
    List<Frame> walked = new ArrayList<>();
    lru.forEachNewestFirst(walked::add);
    assertThat(walked).isEqualTo(frames.reversed());
    frames.subList(0, 500).forEach(frame -> assertThat(lru.takeVictim(1)).isSameAs(frame));
    assertThat(lru.coldCount()).isZero();
    assertThat(lru.takeVictim(1000)).isNull();
  }

  @Test
  void aColdPageThatIsDirtiedAgainIsCleanedAgain() {
    clean(lru.cool(10, 10));
    frames.getFirst().oldestLsn = 2;
    assertThat(lru.takeVictim(Lru.QUICK_SCAN)).isSameAs(frames.get(1));
    assertThat(lru.cool(1, 10)).containsExactly(frames.getFirst(), frames.get(10));
  }

  @Test
  void onlyAFullScanFindsACleanPageBehindUnwritableOnes() {
    assertThat(lru.cool(200, 200)).hasSize(200);
    clean(List.of(frames.getLast()));
    assertThat(lru.takeVictim(Lru.QUICK_SCAN)).isNull();
    assertThat(lru.takeVictim(1000)).isSameAs(frames.getLast());
  }

  @Test
  void aWalkReleasesTheLockAndContinuesPastRemovedFrames() {
    List<Frame> newer = Stream.generate(this::addDirty).limit(4000).toList();
    List<Frame> walked = new ArrayList<>();

    lru.forEachNewestFirst(frame -> {
      assertThat(Thread.holdsLock(lru)).isFalse();
      if (walked.isEmpty()) {
        newer.forEach(lru::remove);
      }
      return walked.add(frame);
    });

    assertThat(walked)
        .hasSizeLessThan(newer.size())
        .endsWith(frames.reversed().toArray(Frame[]::new));
  }
}
