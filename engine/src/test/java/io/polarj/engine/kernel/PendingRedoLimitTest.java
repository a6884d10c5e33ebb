package io.polarj.engine.kernel;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.recovery.CheckpointParticipant;
import io.polarj.engine.recovery.LogicalListener;
import io.polarj.engine.storage.DatabaseStorage;
import java.io.IOException;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A primary whose checkpoint never moves has written three times the memory limit of redo. */
final class PendingRedoLimitTest {
  private static final int SPACE = 10;
  private static final long LIMIT = 4 << 20;
  private static final long REDO_FILE = 1 << 20;

  private static FaultyFileSystem crashed;
  private static long endLsn;
  private static Map<Long, byte[]> expected;

  @TempDir Path directory;

  private static KernelSettings settings(int frames, Path spill) {
    return new KernelSettings(frames * 16384L, REDO_FILE, 4 << 20, 1L << 30, 95, LIMIT, spill);
  }

  @BeforeAll
  static void writeRedoWithoutFlushing(@TempDir Path unused) throws IOException {
    FaultyFileSystem fileSystem = new FaultyFileSystem();
    KernelSettings settings = settings(1024, unused);
    KernelFormat.format(fileSystem, settings, 1, 2);
    Kernel primary =
        Kernel.open(
            fileSystem,
            settings,
            new Kernel.Environment(
                CheckpointParticipant.NONE, LogicalListener.NONE, () -> 0, () -> 0));
    primary.spaces().create(SPACE);
    RandomPages pages = new RandomPages(new Random(1), SPACE);
    while (endLsn < 3 * LIMIT) {
      endLsn = pages.step(primary);
    }
    primary.redo().flush();
    endLsn = primary.redo().durableLsn();
    primary.abandon();
    crashed = fileSystem;
    try (RedoModel model = new RedoModel(fileSystem, REDO_FILE)) {
      model.advance(endLsn);
      expected = model.pages(SPACE);
    }
  }

  private static FaultyFileSystem volume() {
    return crashed.afterPowerLoss(new Random(1));
  }

  private ReplicaKernel replica(FaultyFileSystem volume, Path spill) {
    return ReplicaKernel.open(volume.readOnlyMount(), settings(16, spill), LogicalListener.NONE);
  }

  @Test
  void aReplicaSpillsRedoBeyondItsLimitAndFreesItOnRelease() {
    try (ReplicaKernel replica = replica(volume(), directory)) {
      replica.applyTo(endLsn);
      assertSpilled(replica);
      assertPages(replica);
      replica.release(endLsn);
      assertThat(counter(replica, "bytes")).isZero();
      assertThat(counter(replica, "spilled_bytes")).isZero();
    }
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void recoveryKeepsTheLimitAndFreesItsMemoryAfterwards() {
    try (Kernel kernel =
        Kernel.open(volume(), settings(16, directory), Kernel.Environment.STANDALONE)) {
      assertSpilled(kernel);
      assertRecovers(kernel);
    }
  }

  @Test
  void promotionTakesSpilledRedoFromTheReplica() throws IOException {
    FaultyFileSystem volume = volume();
    try (ReplicaKernel replica = replica(volume, directory)) {
      replica.applyTo(endLsn);
      // This file is now only in the replica's pending redo.
      volume.unlink("/redo/redo-000000000005");
      WarmStart warm = replica.warmStart(() -> {});
      try (Kernel kernel =
          Kernel.open(
              DatabaseStorage.onVolume(volume),
              settings(16, directory),
              Kernel.Environment.STANDALONE,
              warm)) {
        assertSpilled(replica);
        assertThat(counter(kernel, "spilled_bytes")).as("shared, not copied").isZero();
        assertRecovers(kernel);
      }
    }
  }

  @Test
  void anUnusableSpillDirectoryIsNamedAndLosesNothing() throws IOException {
    Path file = Files.createFile(directory.resolve("file"));
    FaultyFileSystem volume = volume();
    assertThatThrownBy(() -> Kernel.open(volume, settings(16, file), Kernel.Environment.STANDALONE))
        .isInstanceOf(EngineException.StorageFailure.class)
        .hasMessageContainingAll("redo.pending.memory", file.toString(), "spill.directory");
    try (Kernel kernel =
        Kernel.open(volume, settings(16, directory), Kernel.Environment.STANDALONE)) {
      assertSpilled(kernel);
      assertRecovers(kernel);
    }
  }

  private static void assertRecovers(Kernel kernel) {
    assertThat(kernel.redo().recoveredLsn()).isEqualTo(endLsn);
    assertPages(kernel);
    kernel.start();
    await()
        .atMost(1, MINUTES)
        .until(() -> counter(kernel, "memory_bytes") + counter(kernel, "spilled_bytes") == 0);
    assertPages(kernel);
  }

  private static void assertSpilled(PageStore store) {
    assertThat(counter(store, "memory_bytes")).isEqualTo(LIMIT);
    assertThat(counter(store, "spilled_bytes")).isGreaterThanOrEqualTo(2 * LIMIT);
  }

  private static long counter(PageStore store, String name) {
    return store.pool().counters().get("Polarj_pending_redo_" + name);
  }

  private static void assertPages(PageStore store) {
    expected.forEach((pageId, bytes) -> {
      Mtr mtr = store.read();
      byte[] found = mtr.fix(pageId, Latch.SHARED).memory().toArray(ValueLayout.JAVA_BYTE);
      mtr.commit();
      Arrays.fill(found, PageLayout.CRC, PageLayout.MAGIC, (byte) 0);
      assertThat(Arrays.equals(found, bytes)).as("page %x", pageId).isTrue();
    });
  }
}
