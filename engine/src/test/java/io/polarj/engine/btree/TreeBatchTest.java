package io.polarj.engine.btree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.TreeLatches;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class TreeBatchTest {
  private final MemoryPages pages = new MemoryPages(true);
  private final BTree tree = create(pages);

  private record Change(int number, UnaryOperator<byte[]> function, boolean endsBatch)
      implements KeyChange {
    @Override
    public byte[] key() {
      return TreeBatchTest.key(number);
    }

    @Override
    public byte[] apply(byte[] current) {
      return function.apply(current);
    }
  }

  private static BTree create(MemoryPages pages) {
    Mtr mtr = pages.begin();
    int root = BTree.create(mtr, 1, 1);
    mtr.commit();
    return new BTree(pages, new TreeLatches(), 1, root, 1);
  }

  private static byte[] key(int number) {
    return ByteBuffer.allocate(4 + number % 400).putInt(number).array();
  }

  private static Change put(int number, byte[] value) {
    return new Change(number, _ -> value, false);
  }

  /** Replaces a random part of the value with one of another length. */
  private static byte[] edited(byte[] old, Random random) {
    int from = random.nextInt(old.length + 1);
    int to = from + random.nextInt(old.length - from + 1);
    byte[] part = new byte[random.nextInt(300) == 0 ? 9000 : random.nextInt(200)];
    random.nextBytes(part);
    return ByteBuffer.allocate(old.length - (to - from) + part.length)
        .put(old, 0, from)
        .put(part)
        .put(old, to, old.length - to)
        .array();
  }

  @Test
  void batchesAgreeWithAModelAndWithTheirRedo() {
    Random random = new Random(1);
    TreeMap<Integer, byte[]> model = new TreeMap<>();
    for (int round = 0; round < 120; round++) {
      int from = random.nextInt(3000);
      List<Integer> numbers = random.ints(600, from, from + 1000).boxed().sorted().toList();
      List<byte[]> keys = numbers.stream().map(TreeBatchTest::key).toList();
      if (random.nextInt(3) == 0) {
        tree.removeAll(keys, (position, _) -> numbers.get(position) % 7 != 0);
        numbers.stream().filter(number -> number % 7 != 0).forEach(model::remove);
      } else {
        List<Change> changes = new ArrayList<>();
        for (int number : numbers) {
          model.put(number, edited(model.getOrDefault(number, new byte[0]), random));
          changes.add(put(number, model.get(number)));
        }
        assertThat(tree.modifyAll(changes)).isEqualTo(changes.size());
      }
      byte[][] found = new byte[keys.size()][];
      tree.getAll(keys, (value, position) -> found[position] = value);
      assertThat(Arrays.deepEquals(found, numbers.stream().map(model::get).toArray())).isTrue();
    }
    assertThat(tree.check().findings()).isEmpty();
    assertThat(tree.check().records()).isEqualTo(model.size());
    assertThat(pages.replayDifferences()).isEmpty();
    tree.removeAll(model.keySet().stream().map(TreeBatchTest::key).toList(), (_, _) -> true);
    assertThat(pages.pagesInUse()).isOne();
  }

  @Test
  void aChangeCanEndTheBatch() {
    byte[] value = {1};
    assertThat(
            tree.modifyAll(List.of(put(1, value), new Change(2, old -> old, true), put(3, value))))
        .isOne();
    assertThat(tree.get(key(1))).isEqualTo(value);
    assertThat(tree.get(key(3))).isNull();
  }

  @Test
  void aChangeThatThrowsKeepsTheEarlierOnes() {
    Change failing =
        new Change(
            2,
            _ -> {
              throw new IllegalArgumentException("refused");
            },
            false);
    assertThatThrownBy(() -> tree.modifyAll(List.of(put(1, new byte[1]), failing)))
        .hasMessage("refused");
    assertThat(tree.get(key(1))).hasSize(1);
  }
}
