package io.polarj.engine.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.recovery.CheckpointParticipant;
import io.polarj.engine.recovery.LogicalListener;
import io.polarj.engine.recovery.RedoRetention;
import java.io.IOException;
import java.lang.foreign.ValueLayout;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The power fails twice, at a random write or sync. The recovered pages are compared with the log.
 */
@Tag("heavy")
final class CrashTest {
  private static final int SPACE = 10;
  private static final KernelSettings SETTINGS =
      new KernelSettings(24L * 16384, 256 << 10, 4 << 20, 1 << 20, 50);

  /** Keeps all redo, so that the model can be built from it. */
  private static final Kernel.Environment KEEP_REDO =
      new Kernel.Environment(
          CheckpointParticipant.NONE, LogicalListener.NONE, () -> Long.MAX_VALUE, keepAll());

  private static RedoRetention keepAll() {
    return () -> 0;
  }

  @Test
  void recoveredPagesMatchALogPrefixThatIncludesAllAcknowledgedRedo() throws IOException {
    for (long seed = 1; seed <= Long.getLong("polarj.seeds", 30); seed++) {
      Random random = new Random(seed);
      FaultyFileSystem fs = new FaultyFileSystem();
      KernelFormat.format(fs, SETTINGS, 1, 2);
      long acknowledged = 0;
      for (int run = 0; run < 3; run++) {
        acknowledged = runUntilPowerFails(fs, random, acknowledged);
        fs = fs.afterPowerLoss(random);
        verify(fs, acknowledged, seed);
      }
    }
  }

  /** Works until the power fails. Returns the LSN that was acknowledged as durable. */
  private long runUntilPowerFails(FaultyFileSystem fs, Random random, long before) {
    long acknowledged = before;
    fs.failAt(fs.changes() + 1 + random.nextInt(random.nextInt(4) == 0 ? 30 : 400));
    Kernel kernel = null;
    try {
      kernel = Kernel.open(fs, SETTINGS, KEEP_REDO);
      kernel.start();
      if (!kernel.spaces().exists(SPACE)) {
        long lsn = kernel.spaces().create(SPACE);
        kernel.redo().waitDurable(lsn);
        acknowledged = lsn;
      }
      RandomPages pages = new RandomPages(random, SPACE);
      for (int i = 0; i < 600; i++) {
        long lsn = pages.step(kernel);
        if (random.nextInt(6) == 0) {
          kernel.redo().waitDurable(lsn);
          acknowledged = Math.max(acknowledged, lsn);
        }
        if (random.nextInt(60) == 0) {
          kernel.checkpointer().take();
        }
      }
    } catch (EngineException.StorageFailure | EngineException.Corruption e) {
      // The power has failed. A tablespace may exist without its header. In that case nothing was
      // acknowledged, and its first page is unreadable.
      if (e instanceof EngineException.Corruption && acknowledged != 0) {
        throw e;
      }
    } finally {
      if (kernel != null) {
        kernel.abandon();
      }
    }
    return acknowledged;
  }

  private void verify(FaultyFileSystem fs, long acknowledged, long seed) throws IOException {
    FaultyFileSystem copy = fs.afterPowerLoss(new Random(0)); // Recovery may write, so use a copy.
    Kernel kernel = Kernel.open(copy, SETTINGS, KEEP_REDO);
    try (RedoModel model = new RedoModel(copy, SETTINGS.redoFileBytes())) {
      assertThat(kernel.redo().recoveredLsn())
          .as("seed %d", seed)
          .isGreaterThanOrEqualTo(acknowledged);
      assertThat(model.advance(kernel.redo().recoveredLsn()))
          .isEqualTo(kernel.redo().recoveredLsn());
      Map<Long, byte[]> found = new TreeMap<>();
      Map<Long, byte[]> expected = model.pages(SPACE);
      for (long pageId : expected.keySet()) {
        Mtr mtr = kernel.read();
        byte[] bytes = mtr.fix(pageId, Latch.SHARED).memory().toArray(ValueLayout.JAVA_BYTE);
        mtr.commit();
        Arrays.fill(bytes, PageLayout.CRC, PageLayout.MAGIC, (byte) 0);
        found.put(pageId, bytes);
      }
      expected.forEach((id, bytes) ->
          assertThat(Arrays.equals(found.get(id), bytes))
              .as("page %x, seed %d, LSN %d", id, seed, kernel.redo().recoveredLsn())
              .isTrue());
    } finally {
      kernel.abandon();
    }
  }
}
