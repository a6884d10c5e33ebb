package io.polarj.pfs.volume;

import static io.polarj.pfs.volume.TestMounts.NEW;
import static io.polarj.pfs.volume.TestMounts.formatted;
import static io.polarj.pfs.volume.TestMounts.lock;
import static io.polarj.pfs.volume.TestMounts.read;
import static io.polarj.pfs.volume.TestMounts.reader;
import static io.polarj.pfs.volume.TestMounts.write;
import static io.polarj.pfs.volume.TestMounts.writer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.pfs.device.DeviceIo;
import io.polarj.pfs.device.MemoryVolumeDevice;
import io.polarj.pfs.volume.format.Anchor;
import io.polarj.pfs.volume.format.MetadataObject;
import io.polarj.pfs.volume.format.SlotIndex;
import io.polarj.pfs.volume.format.SuperBlock;
import io.polarj.pfs.volume.format.VolumeLayout;
import io.polarj.pfs.volume.fsck.Fsck;
import io.polarj.pfs.volume.fsck.FsckReport.Finding;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.clock.SystemClock;
import io.polarj.platform.sim.SimLoop;
import io.polarj.platform.sim.SimScheduler;
import java.io.IOException;
import java.lang.foreign.ValueLayout;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A mount reads the slot index instead of the slots. */
@NullMarked
final class LazyMountTest {
  private static final int BLOCK = 16384;
  private static final int FILES = 3000;
  private static final String MIDDLE = "/f1500";

  private MemoryVolumeDevice device = volumeWith(FILES);

  LazyMountTest() throws IOException {}

  private static MemoryVolumeDevice volumeWith(int files) throws IOException {
    MemoryVolumeDevice device =
        formatted(32 << 20, new MkfsOptions(BLOCK, 256 << 10, 2 * files + 64, false));
    try (PfsVolume writer = writer(device)) {
      addFiles(writer, files);
    }
    return device.reopen(false);
  }

  private static void addFiles(PfsVolume writer, int files) throws IOException {
    for (int i = 0; i < files; i++) {
      writer.open("/f" + i, NEW).close();
    }
    write(writer, MIDDLE, 0, 7, 100);
  }

  /** Its clock stands still, so nothing is read in the background. */
  private PfsVolume idleWriter() throws IOException {
    device = device.reopen(false);
    return writer(device, new SimScheduler(1));
  }

  /** Keeps the lock, whose release would wait for that clock. */
  private static void unmount(PfsVolume idleWriter) throws IOException {
    VolumeMetadata.Writer parts = idleWriter.metadata().writer();
    parts.journal().conclude(parts.blocks()::drained);
  }

  private SuperBlock superBlock() throws IOException {
    return new VolumeLoader(new DeviceIo(device)).readSuperBlock();
  }

  private Anchor anchor() throws IOException {
    return new VolumeLoader(new DeviceIo(device)).readAnchor(superBlock());
  }

  private long indexSector(int sector) throws IOException {
    return anchor().index().runFrom(superBlock().layout(), sector, sector + 1).offset();
  }

  private int objectOf(String path) throws IOException {
    return MetadataObject.objectOf(reader(device).stat(path).inode());
  }

  private List<String> findings() throws IOException {
    return Fsck.verify(device.reopen(true), false).findings().stream().map(Finding::what).toList();
  }

  private void assertIntactAndIndexed() throws IOException {
    unmount(idleWriter());
    assertThat(findings()).isEmpty();
    PfsVolume reader = reader(device);
    assertThat(read(reader, MIDDLE)).hasSize(100).containsOnly(7);
    assertThat(reader.metadata().isComplete()).isFalse();
  }

  private long bytesReadByAStart(int files, boolean crashed) throws IOException {
    device = volumeWith(files);
    if (crashed) {
      idleWriter().mkdir("/last");
    }
    PfsVolume writer = idleWriter();
    assertThat(writer.space().files()).isEqualTo(files + (crashed ? 2 : 1));
    assertThat(read(writer, MIDDLE)).hasSize(100);
    assertThat(writer.exists("/missing")).isFalse();
    write(writer, "/new", 0, 1, 100);
    writer.rename("/new", "/f7");
    unmount(writer);
    return device.bytesRead();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aStartReadsOnlyTheKeysOfOtherFiles(boolean crashed) throws IOException {
    long more = bytesReadByAStart(10 * FILES, crashed) - bytesReadByAStart(FILES, crashed);
    assertThat(more / (9 * FILES)).as("bytes per file").isBetween(15L, 18L);
  }

  @Test
  void aWriterAndItsPreparedSuccessorReadTheRestLater() throws Exception {
    SimScheduler time = new SimScheduler(1);
    SimLoop loop = time.newLoop("readers", 0);
    PfsVolume writer = writer(device, time);
    PfsVolume prepared = PfsVolume.mountReadOnly(device.reopen(true), loop.clock());
    PfsVolume plain = PfsVolume.mountReadOnly(device.reopen(true), loop.clock());
    prepared.prepareSuccessor();
    prepared.refresh();
    assertThat(List.of(writer, prepared)).noneMatch(mount -> mount.metadata().isComplete());

    while (time.nowNanos() < 2 * SlotLoader.DELAY.toNanos()) {
      time.step();
    }
    plain.refresh();
    prepared.refresh();
    for (Thread thread : Thread.getAllStackTraces().keySet()) {
      if (thread.getName().equals("pfs-slots")) {
        thread.join(Duration.ofMinutes(1));
      }
    }

    assertThat(List.of(writer, prepared)).allMatch(mount -> mount.metadata().isComplete());
    assertThat(plain.metadata().isComplete()).isFalse();
  }

  @Test
  void aFullVolumeFindsTheFreeBlocksBetweenUnreadFiles() throws IOException {
    device = device.reopen(false);
    int half;
    try (PfsVolume writer = writer(device)) {
      half = (int) (writer.space().freeBytes() / BLOCK / 2 - 4) * BLOCK;
      write(writer, "/first", 0, 1, half);
      write(writer, "/second", 0, 2, half);
      writer.unlink("/first");
    }
    device = device.reopen(false);
    try (PfsVolume writer = writer(device)) {
      write(writer, "/third", 0, 3, half);
      assertThat(read(writer, "/second")).containsOnly(2);
    }
    assertIntactAndIndexed();
  }

  @Test
  void theBlocksThatACrashLeftAreDiscardedByALaterMount() throws IOException {
    PfsVolume crashed = idleWriter();
    write(crashed, "/removed", 0, 1, 10 * BLOCK);
    write(crashed, "/kept", 0, 2, 100);
    crashed.unlink("/removed");
    unmount(idleWriter());
    assertThat(anchor().drained()).isFalse();

    device = device.reopen(false);
    try (PfsVolume writer = writer(device)) {
      writer.metadata().slotLoader().loadAll();
      assertThat(device.discardedBytes()).isGreaterThanOrEqualTo(10 * BLOCK);
    }
    assertThat(anchor().drained()).isTrue();
  }

  /** The slot then has a file whose creation the reader has not seen. */
  @Test
  void aReaderUsesNoSlotThatIsNewerThanItsJournalPosition() throws IOException {
    PfsVolume writer = idleWriter();
    PfsVolume reader = reader(device);
    writer.unlink(MIDDLE);
    write(writer, "/other", 0, 9, 5 * BLOCK);
    writer.metadata().writer().journal().checkpoint();

    assertThat(reader.exists(MIDDLE)).isFalse();
    assertThat(read(reader, "/other")).hasSize(5 * BLOCK);
    assertThat(reader.metadata().isComplete()).isFalse();
  }

  @Test
  void aDeposedWriterReadsNoSlotOfItsSuccessor() throws IOException {
    PfsVolume deposed = idleWriter();
    PfsVolume successor = idleWriter();
    successor.unlink(MIDDLE);
    unmount(successor);
    assertThatThrownBy(() -> deposed.stat(MIDDLE)).hasMessageContaining("ESTALE");
  }

  @Test
  void aReaderReloadsIfTheVolumeIsRestoredDuringARead() throws IOException {
    byte[] snapshot = device.memory().toArray(ValueLayout.JAVA_BYTE);
    idleWriter().rename("/f7", "/renamed");
    MemoryVolumeDevice ofReader = device.reopen(true);
    PfsVolume reader =
        PfsVolume.mountReadOnly(ofReader, new SimScheduler(1).newLoop("r", 0).clock());
    ofReader.afterReads(0, () -> ofReader.restore(snapshot));

    assertThat(read(reader, MIDDLE)).hasSize(100);
    assertThat(reader.exists("/renamed")).isFalse();
  }

  @Test
  void aFailedReadIsRepeatedByTheNextOperation() throws IOException {
    PfsVolume writer = idleWriter();
    device.failReadAfter(0);
    assertThatThrownBy(() -> writer.unlink(MIDDLE)).isInstanceOf(IOException.class);
    assertThat(read(writer, MIDDLE)).hasSize(100);
  }

  @Test
  void aDirectoryWithUnreadEntriesIsNeitherEmptyNorMovableIntoItself() throws IOException {
    PfsVolume writer = idleWriter();
    writer.mkdir("/a");
    writer.mkdir("/b");
    writer.rename(MIDDLE, "/b/moved");
    writer.unlink("/f700");
    writer.rename("/f800", "/a/inner");
    unmount(writer);
    assertThatThrownBy(() -> idleWriter().rmdir("/a")).hasMessageContaining("ENOTEMPTY");
    assertThatThrownBy(() -> idleWriter().rename("/b", "/a")).hasMessageContaining("ENOTEMPTY");
    assertThatThrownBy(() -> idleWriter().rename("/a", "/a/b")).hasMessageContaining("EINVAL");
  }

  @Test
  void aDamagedIndexIsReportedIgnoredAndRebuilt() throws IOException {
    device.memory().set(ValueLayout.JAVA_BYTE, indexSector(3) + 100, (byte) 0x55);
    assertThat(findings()).singleElement().asString().contains("slot index is damaged");
    assertThat(reader(device).metadata().isComplete()).isTrue();
    assertIntactAndIndexed();
  }

  @Test
  void aWrongKeyStopsTheWriterUntilARepair() throws IOException {
    int object = objectOf(MIDDLE);
    int sector = object / SlotIndex.KEYS_PER_SECTOR;
    DeviceIo io = new DeviceIo(device);
    long[] keys = anchor().index().read(io, superBlock()).orElseThrow();
    keys[object]++;
    io.writeBytes(indexSector(sector), SlotIndex.encodeSector(7, sector, number -> keys[number]));
    assertThat(findings()).singleElement().asString().contains("wrong key for object " + object);

    PfsVolume writer = idleWriter();
    assertThatThrownBy(() -> writer.stat(MIDDLE)).hasMessageContainingAll("index key", "--repair");
    assertThatThrownBy(() -> writer.mkdir("/d")).hasMessageContaining("index key");

    device = device.reopen(false);
    Fsck.repair(device, lock(device), false);
    rebuild();
    assertIntactAndIndexed();
  }

  private void rebuild() throws IOException {
    device = device.reopen(false);
    writer(device).close();
  }

  @Test
  void aDamagedSlotFailsOnlyItsOwnFileAndSurvivesACheckpoint() throws IOException {
    long slot =
        superBlock().layout().objectsOffset() + (long) objectOf(MIDDLE) * MetadataObject.BYTES;
    device.memory().set(ValueLayout.JAVA_BYTE, slot + 20, (byte) 0x55);
    PfsVolume writer = idleWriter();
    assertThatThrownBy(() -> writer.stat(MIDDLE)).hasMessageContainingAll("checksum", "fsck");
    write(writer, "/f1499", 0, 1, 100);
    write(writer, "/f1501", 0, 1, 100);
    unmount(writer);
    assertThat(findings()).anyMatch(finding -> finding.contains("damaged and not in the journal"));
  }

  @Test
  void anAnchorThatFreesUsedBlocksIsDetected() throws IOException {
    Anchor was = anchor();
    store(was, was.index(), 0);
    assertThat(findings()).singleElement().asString().contains("as free");
    assertThatThrownBy(() -> idleWriter().stat(MIDDLE)).hasMessageContaining("claims blocks");
  }

  @Test
  void theIndexNeedsFormatLevel07() throws IOException {
    device = formatted(32 << 20, new MkfsOptions(BLOCK, 256 << 10, 2 * FILES + 64, false));
    try (PfsVolume writer = PfsVolume.mountReadWrite(device, lock(device), SystemClock.INSTANCE)) {
      writer.allowFormats(FormatLevel.V0_6);
      addFiles(writer, FILES);
    }
    device = device.reopen(false);
    assertThat(anchor().index()).isEqualTo(SlotIndex.NONE);
    rebuild();
    assertIntactAndIndexed();
  }

  @Test
  void anAnchorWithoutAnIndexDropsIt() throws IOException {
    long block = indexSector(0);
    store(anchor(), SlotIndex.NONE, 0);
    device.memory().asSlice(block, VolumeLayout.SECTOR).fill((byte) 1);
    assertThat(findings()).isEmpty();
    assertThat(reader(device).metadata().isComplete()).isTrue();
    rebuild();
    assertIntactAndIndexed();
  }

  @Test
  void theIndexIsNotUsedIfTheAnchorThatDroppedItIsLost() throws IOException {
    store(anchor(), SlotIndex.NONE, 0);
    device.memory().asSlice(anchor().slotOffset(), VolumeLayout.SECTOR).fill((byte) 1);
    assertThat(anchor().index().sectors()).isPositive();
    assertThat(reader(device).metadata().isComplete()).isTrue();
  }

  private void store(Anchor was, SlotIndex index, int blocksEnd) throws IOException {
    Anchor now =
        new Anchor(
            was.volumeId(),
            was.version() + 1,
            was.firstBatch(),
            was.firstSector(),
            was.epoch(),
            was.highWaterMark(),
            was.usedObjects(),
            was.drained(),
            was.volumeSize(),
            index,
            blocksEnd);
    new DeviceIo(device).writeBytes(now.slotOffset(), now.encode());
  }

  @Test
  void fullDisksShortenTheIndexButDoNotPreventRemovals() throws IOException {
    device = volumeWith(5 * FILES);
    int sectors = anchor().index().sectors();
    PfsVolume writer = idleWriter();
    device.fillDisks();
    for (int i = 5000; i < 5 * FILES; i += 100) {
      writer.unlink("/f" + i);
    }
    unmount(writer);
    assertThat(anchor().index().sectors()).isBetween(1, sectors / 2);
    assertThat(findings()).isEmpty();
    assertThat(reader(device).readdir("/")).hasSize(5 * FILES - 100);
  }
}
