package io.polarj.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.backup.archive.Segment;
import io.polarj.backup.archive.SegmentMerger;
import io.polarj.backup.archive.SegmentReader;
import io.polarj.backup.repository.Repository;
import io.polarj.backup.repository.Workers;
import io.polarj.backup.store.ObjectStore;
import io.polarj.engine.redo.RedoFormat;
import io.polarj.engine.redo.Timelines;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Merges generated archives while other commands list and read them. */
class SegmentMergerTest {
  private static final long TIMELINE = 7;
  private static final Timelines HISTORY = Timelines.initial(TIMELINE);
  private static final byte[] LOG = new byte[12 << 20];

  static {
    new Random(0).nextBytes(LOG);
  }

  /** Lists its keys in order and without a snapshot, as S3 does. */
  private static final class LiveStore implements ObjectStore {
    final NavigableMap<String, byte[]> objects = new ConcurrentSkipListMap<>();
    final AtomicInteger changesLeft = new AtomicInteger(Integer.MAX_VALUE);

    /** Runs once, after a listing has returned some keys. */
    Workers.Job duringListing;

    int keysBeforeJob;

    private void beforeChange() throws IOException {
      if (changesLeft.getAndDecrement() <= 0) {
        throw new IOException("killed");
      }
    }

    @Override
    public void put(String key, byte[] content) throws IOException {
      beforeChange();
      objects.put(key, content);
    }

    @Override
    public Optional<byte[]> get(String key) {
      return Optional.ofNullable(objects.get(key));
    }

    @Override
    public void forEachKey(String prefix, Consumer<String> visitor) throws IOException {
      for (String key = objects.higherKey(prefix);
          key != null && key.startsWith(prefix);
          key = objects.higherKey(key)) {
        visitor.accept(key);
        if (--keysBeforeJob == 0) {
          duringListing.run();
        }
      }
    }

    @Override
    public void delete(String key) throws IOException {
      beforeChange();
      objects.remove(key);
    }

    @Override
    public String location() {
      return "memory";
    }
  }

  private final LiveStore store = new LiveStore();
  private final Repository repository = new Repository(store);

  @Test
  void listingsAndReadsSeeTheSameRedoDuringAndAfterAnyMerge() throws IOException {
    for (int seed = 0; seed < 20; seed++) {
      Random random = new Random(seed);
      store.objects.clear();
      for (int end = 100, i = 0; i < 60; i++) {
        int start = end + (random.nextInt(8) == 0 ? random.nextInt(-30, 10) : 0);
        end = start + random.nextInt(30, 3000);
        write(start, end);
      }
      List<Segment> original = Segment.list(repository);
      List<Segment> ranges = Segment.ranges(repository);
      SegmentReader reader = new SegmentReader(repository);
      SegmentMerger merger = new SegmentMerger(repository, random.nextInt(5, 80));
      for (int round = 0; round < 6; round++) {
        store.keysBeforeJob = 1 + random.nextInt(Segment.list(repository).size());
        store.duringListing = () -> mergeUntilKilled(merger, random.nextInt(60));
        assertThat(Segment.ranges(repository)).as("seed %d", seed).isEqualTo(ranges);
        for (Segment segment : original) {
          assertThat(reader.read(segment)).as("seed %d", seed).isEqualTo(content(segment));
        }
      }
      merge(); // Removes the remains of killed merges.
      merge();
      assertThat(Segment.list(repository)).as("seed %d", seed).isEqualTo(ranges);
    }
  }

  @Test
  void mergedSegmentsKeepToTheirSizeAndAreLeftAlone() throws IOException {
    for (int i = 0; i < 1000; i++) {
      write(i * 10_000, (i + 1) * 10_000);
    }
    assertThat(merge()).isEqualTo(1000);
    assertThat(Segment.list(repository)).hasSize(3);
    store.changesLeft.set(0);
    assertThat(merge()).isZero();
  }

  @Test
  void nothingIsDeletedForADamagedReplacementOrPart() throws IOException {
    write(0, 10);
    write(10, 20);
    store.put(write(0, 20).key(), new byte[100]);
    write(30, 40);
    store.put(write(40, 50).key(), new byte[100]);
    assertThat(merge()).isZero();
    assertThat(Segment.list(repository)).hasSize(5);
  }

  private int merge() throws IOException {
    return new SegmentMerger(repository, Integer.MAX_VALUE).run(HISTORY);
  }

  private void mergeUntilKilled(SegmentMerger merger, int changes) {
    store.changesLeft.set(changes);
    try {
      merger.run(HISTORY);
    } catch (IOException e) {
      assertThat(e).hasMessage("killed");
    }
    store.changesLeft.set(Integer.MAX_VALUE);
  }

  private Segment write(int startPosition, int endPosition) throws IOException {
    Segment segment =
        new Segment(TIMELINE, RedoFormat.lsn(startPosition), RedoFormat.lsn(endPosition));
    repository.write(segment.key(), content(segment));
    return segment;
  }

  private static byte[] content(Segment segment) {
    return Arrays.copyOfRange(
        LOG,
        (int) RedoFormat.position(segment.startLsn()),
        (int) RedoFormat.position(segment.endLsn()));
  }
}
