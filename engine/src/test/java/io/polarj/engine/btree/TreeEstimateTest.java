package io.polarj.engine.btree;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.TreeLatches;
import java.nio.ByteBuffer;
import java.util.Random;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Estimates of ranges, against a sorted set. Long keys make a tree of three or four levels. */
@NullMarked
class TreeEstimateTest {
  private static final int SPACE = 7;
  private static final long INDEX = 42;
  private static final int ROWS = 4000;
  private static final int RANGES = 2000;

  private final Random random = new Random(Long.getLong("polarj.seed", 1));
  private final MemoryPages pages = new MemoryPages(false);
  private final TreeSet<Integer> model = new TreeSet<>();
  private final BTree tree;

  TreeEstimateTest() {
    Mtr mtr = pages.begin();
    int root = BTree.create(mtr, SPACE, INDEX);
    mtr.commit();
    tree = new BTree(pages, new TreeLatches(), SPACE, root, INDEX);
  }

  private static byte[] key(int number, int length) {
    return ByteBuffer.allocate(length).putInt(length - Integer.BYTES, number).array();
  }

  private void insert(int number, int length) {
    if (model.add(number)) {
      tree.insert(key(number, length), new byte[20]);
    }
  }

  /** The first and the last page of each level pass through every degree of fill. */
  @ParameterizedTest
  @ValueSource(ints = {4, 400, 1500})
  void aQueueIsEstimatedWithinAQuarterWhateverItsEndsHold(int length) {
    for (int number = 0; number < 2 * ROWS; number++) {
      insert(number, length);
      if (number >= ROWS) {
        tree.remove(key(model.removeFirst(), length));
        assertThat(tree.estimate(null, null)).isBetween(ROWS * 3L / 4, ROWS * 5L / 4);
      }
    }
  }

  /** Random inserts fill the pages unevenly, so a single estimate has no bound. */
  @ParameterizedTest
  @ValueSource(ints = {4, 400, 1500})
  void randomRangesAreEstimatedWithinAHalfOnAverage(int length) {
    while (model.size() < ROWS) {
      insert(random.nextInt(10 * ROWS), length);
    }
    double errors = 0;
    for (int i = 0; i < RANGES; i++) {
      int low = random.nextInt(10 * ROWS);
      int high = low + random.nextInt(1 << random.nextInt(8, 16));
      double estimate = tree.estimate(key(low, length), key(high, length));
      errors += Math.abs(Math.log((estimate + 1) / (model.subSet(low, high).size() + 1)));
      assertThat(tree.estimate(key(high, length), key(low, length))).isZero();
    }
    assertThat(Math.exp(errors / RANGES)).isLessThan(1.5);
  }
}
