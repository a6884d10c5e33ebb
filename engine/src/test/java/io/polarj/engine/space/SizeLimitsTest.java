package io.polarj.engine.space;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.engine.btree.BTree;
import io.polarj.engine.buffer.Tablespace;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.kernel.KernelFormat;
import io.polarj.engine.kernel.KernelSettings;
import io.polarj.engine.kernel.WarmStart;
import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.engine.storage.LogCluster;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SizeLimitsTest {
  private static final int SPACE = Tablespaces.FIRST_TABLE;
  private static final long INDEX = 17;
  private static final KernelSettings SETTINGS = KernelSettings.small();

  private final Random random = new Random(1);
  private final List<byte[]> values = new ArrayList<>();
  private int root;

  private static Kernel open(DatabaseStorage storage) {
    return Kernel.open(storage, SETTINGS, Kernel.Environment.STANDALONE, WarmStart.cold());
  }

  private static Kernel create(DatabaseStorage storage) {
    KernelFormat.format(storage, SETTINGS, 1, 2);
    Kernel kernel = open(storage);
    kernel.spaces().create(SPACE);
    return kernel;
  }

  private BTree createTree(Kernel kernel) {
    Mtr mtr = kernel.begin();
    root = BTree.create(mtr, SPACE, INDEX);
    mtr.commit();
    return tree(kernel);
  }

  private BTree tree(Kernel kernel) {
    return new BTree(kernel, kernel.treeLatches(), SPACE, root, INDEX);
  }

  private static byte[] key(int number) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
  }

  /** A third of the values need overflow pages. */
  private void append(BTree tree, int records) {
    for (int i = 0; i < records; i++) {
      byte[] value = new byte[random.nextInt(6000)];
      random.nextBytes(value);
      tree.put(key(values.size()), value);
      values.add(value);
    }
  }

  private void assertIntact(BTree tree) {
    for (int i = 0; i < values.size(); i++) {
      assertThat(tree.get(key(i))).isEqualTo(values.get(i));
    }
    assertThat(tree.check().findings()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aTreeUsesTheHighestPagesAndIsThenFull(boolean rollback) {
    int firstPage = (rollback ? Tablespace.MAX_PAGES : SizeLimits.MAX_ORDINARY_PAGES) - 100;
    FaultyFileSystem files = new FaultyFileSystem();
    try (Kernel kernel = create(DatabaseStorage.onVolume(files))) {
      Mtr mtr = kernel.begin();
      mtr.putInt(
          SpaceAllocator.header(mtr, SPACE, Latch.EXCLUSIVE), SpaceAllocator.HIGH_WATER, firstPage);
      mtr.commit();
    }
    files.extendAfterHole(
        Tablespaces.path(SPACE),
        (long) firstPage * PageLayout.PAGE_BYTES,
        100 * PageLayout.PAGE_BYTES);
    Kernel kernel = open(DatabaseStorage.onVolume(files));
    Runnable fill =
        () -> {
          BTree tree = createTree(kernel);
          append(tree, 50);
          kernel.flushAndCheckpoint();
          append(tree, 1000);
        };

    assertThatThrownBy(rollback ? () -> SpaceReserve.use(fill) : fill::run)
        .isInstanceOf(EngineException.NoSpace.class)
        .hasMessageContaining("32 TiB");

    assertThat(values).hasSizeGreaterThan(100);
    kernel.redo().flush();
    kernel.abandon();
    try (Kernel recovered = open(DatabaseStorage.onVolume(files.afterPowerLoss(random)))) {
      BTree tree = tree(recovered);
      assertIntact(tree);
      while (values.size() > 10) {
        values.removeLast();
        tree.remove(key(values.size()));
      }
      append(tree, 50);
      assertIntact(tree);
    }
  }

  @Test
  void tablesInLogModeStopGrowingAtFourTebibytes() {
    try (LogCluster cluster = new LogCluster();
        Kernel kernel = create(cluster.writer())) {
      FaultyFileSystem volume = cluster.volume();
      BTree tree = createTree(kernel);

      volume.usedBytes(4L << 40);
      assertThatThrownBy(() -> append(tree, 100))
          .isInstanceOf(EngineException.NoSpace.class)
          .hasMessageContaining("4 TiB");
      SpaceReserve.use(() -> append(tree, 20));

      volume.usedBytes((4L << 40) - 1);
      append(tree, 100);
      assertIntact(tree);
    }
  }
}
