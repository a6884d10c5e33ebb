package io.polarj.engine.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.PageType;
import io.polarj.engine.recovery.LogicalListener;
import io.polarj.engine.redo.RedoFormat;
import io.polarj.engine.redo.RedoGroup;
import io.polarj.engine.replay.StandbyMarker;
import io.polarj.engine.replay.StandbyRedo;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.pfs.local.LocalFileSystem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The format gate, file records and timelines of redo format 2. */
class RedoFormatTest {
  private static final KernelSettings SETTINGS = KernelSettings.small();
  private static final String REDO = "redo/redo-000000000000";
  private static final int SPACE = 10;

  @TempDir Path directory;
  private LocalFileSystem files;
  private Kernel kernel;

  @BeforeEach
  void open() throws IOException {
    files = new LocalFileSystem(directory, false);
    KernelFormat.format(files, SETTINGS, 1, 2);
    reopen();
  }

  @AfterEach
  void close() throws IOException {
    kernel.abandon();
    files.close();
  }

  @Test
  void recoveryReplicasAndStandbysRefuseAnUnknownRecord() throws IOException {
    byte[] group = new byte[24];
    ByteBuffer.wrap(group)
        .order(ByteOrder.LITTLE_ENDIAN)
        .putLong(0)
        .putInt(RedoFormat.LOGICAL_SECTION)
        .putInt(4)
        .putInt(999);
    RedoGroup.seal(group, group.length);
    kernel.abandon();
    try (StandbyRedo standby = StandbyRedo.open(DatabaseStorage.onVolume(files), 1 << 20)) {
      assertThatThrownBy(() -> standby.append(group)).hasMessageContaining("unknown type 999");
    }
    reopen();
    kernel.log().publish(kernel.log().reserve(group.length), group, group.length);
    kernel.redo().flush();
    try (ReplicaKernel replica = ReplicaKernel.open(files, SETTINGS, LogicalListener.NONE)) {
      assertThatThrownBy(() -> replica.applyTo(kernel.redo().durableLsn()))
          .hasMessageContaining("unknown type 999");
    }
    assertThatThrownBy(this::reopen).hasMessageContaining("unknown type 999");
  }

  @ParameterizedTest
  @ValueSource(strings = {"checkpoint", REDO})
  void aNewerFormatIsRefusedAndNotMistakenForATornWrite(String file) throws IOException {
    kernel.abandon();
    byte[] bytes = Files.readAllBytes(directory.resolve(file));
    bytes[4] = RedoFormat.VERSION + 1;
    CRC32C crc = new CRC32C();
    crc.update(bytes, 4, RedoFormat.BLOCK_BYTES - 4);
    ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).putInt((int) crc.getValue());
    Files.write(directory.resolve(file), bytes);
    assertThatThrownBy(this::reopen).hasMessageContaining("upgrade PolarJ");
  }

  @Test
  void recoveryRebuildsAMissingFileButNotADroppedOne() throws IOException {
    kernel.spaces().create(SPACE);
    kernel.spaces().create(SPACE + 1);
    kernel.spaces().drop(SPACE + 1);
    Mtr mtr = kernel.begin();
    PageRef page = mtr.allocate(SPACE, PageType.UNDO);
    long pageId = page.pageId();
    mtr.putLong(page, 200, 42);
    kernel.redo().waitDurable(mtr.commit());
    kernel.abandon();
    files.unlink(Tablespaces.path(SPACE));
    reopen();
    Mtr read = kernel.read();
    assertThat(read.fix(pageId, Latch.SHARED).getLong(200)).isEqualTo(42);
    read.commit();
    assertThat(kernel.spaces().exists(SPACE)).isTrue();
    assertThat(kernel.spaces().exists(SPACE + 1)).isFalse();
  }

  @Test
  void recoveryAndReplayRefuseToSkipTheRedoOfAMissingFile() throws IOException {
    long pageId = changeAFileOlderThanTheCheckpoint();
    kernel.abandon();
    String path = Tablespaces.path(SPACE);
    files.rename(path, "/moved");
    assertThatThrownBy(this::reopen).hasMessageContainingAll(path, "backup");
    assertThatThrownBy(() -> replayUpTo(Long.MAX_VALUE)).hasMessageContainingAll(path, "reseed");

    files.rename("/moved", path);
    reopen();
    Mtr read = kernel.read();
    assertThat(read.fix(pageId, Latch.SHARED).getLong(200)).isEqualTo(42);
    read.commit();
  }

  @Test
  void aLaterDropExplainsAMissingFile() throws IOException {
    changeAFileOlderThanTheCheckpoint();
    long beforeDrop = kernel.redo().newestLsn();
    kernel.spaces().drop(SPACE);
    reopen();
    kernel.abandon();
    assertThat(replayUpTo(beforeDrop)).isEqualTo(beforeDrop);
  }

  private long changeAFileOlderThanTheCheckpoint() {
    kernel.spaces().create(SPACE);
    kernel.flushAndCheckpoint();
    Mtr mtr = kernel.begin();
    PageRef page = mtr.allocate(SPACE, PageType.UNDO);
    long pageId = page.pageId();
    mtr.putLong(page, 200, 42);
    kernel.redo().waitDurable(mtr.commit());
    return pageId;
  }

  private long replayUpTo(long lsn) throws IOException {
    new StandbyMarker("source:1", true, 0).write(files);
    try (StandbyRedo standby = StandbyRedo.open(DatabaseStorage.onVolume(files), 1 << 20)) {
      standby.bounds(() -> lsn, () -> 0);
      return standby.replayAll();
    } finally {
      StandbyMarker.remove(files);
    }
  }

  @Test
  void aReplicaDistinguishesARestartFromARestore() throws IOException {
    byte[] earlierCheckpoint = Files.readAllBytes(directory.resolve("checkpoint"));
    byte[] earlierRedo = Files.readAllBytes(directory.resolve(REDO));
    kernel.redo().waitDurable(kernel.spaces().create(SPACE));
    try (ReplicaKernel replica = ReplicaKernel.open(files, SETTINGS, LogicalListener.NONE)) {
      replica.applyTo(kernel.redo().durableLsn());
      reopen();
      assertThat(replica.matchesVolume()).isTrue();
      kernel.abandon();
      Files.write(directory.resolve(REDO), earlierRedo);
      Files.write(directory.resolve("checkpoint"), earlierCheckpoint);
      reopen();
      kernel.redo().waitDurable(kernel.spaces().create(SPACE + 1));
      assertThat(replica.matchesVolume()).isFalse();
    }
  }

  private void reopen() {
    if (kernel != null) {
      kernel.abandon();
    }
    kernel = Kernel.open(files, SETTINGS, Kernel.Environment.STANDALONE);
    kernel.redo().flush();
  }
}
