package io.polarj.pfs.volume;

import static io.polarj.pfs.volume.TestMounts.NEW;
import static io.polarj.pfs.volume.TestMounts.formatted;
import static io.polarj.pfs.volume.TestMounts.lock;
import static io.polarj.pfs.volume.TestMounts.write;
import static io.polarj.pfs.volume.TestMounts.writer;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.pfs.device.MemoryVolumeDevice;
import io.polarj.pfs.file.FileStat;
import io.polarj.pfs.volume.format.MetadataObject;
import io.polarj.pfs.volume.format.VolumeLayout;
import io.polarj.pfs.volume.fsck.Fsck;
import io.polarj.platform.clock.SystemClock;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A change of the writer costs the new writer and the readers only the journal. */
@NullMarked
final class SuccessorTest {
  private static final MkfsOptions OPTIONS = new MkfsOptions(16384, 64 << 10, 512, false);

  private MemoryVolumeDevice device = formatted(16 << 20, OPTIONS);
  private PfsVolume writer = writer(device);

  SuccessorTest() throws IOException {}

  private PfsVolume preparedReader() throws IOException {
    PfsVolume reader = PfsVolume.mountReadOnly(device.reopen(true), SystemClock.INSTANCE);
    reader.prepareSuccessor();
    reader.metadata().slotLoader().loadAll();
    reader.refresh();
    return reader;
  }

  private void succeed(PfsVolume reader) throws IOException {
    device = device.reopen(false);
    writer = reader.mountSuccessor(device, lock(device), 0);
  }

  private static List<String> names(PfsVolume mount) throws IOException {
    return mount.readdir("/").stream().map(FileStat::name).toList();
  }

  private void assertIntact() throws IOException {
    writer.close();
    assertThat(Fsck.verify(device.reopen(true), true).findings()).isEmpty();
  }

  /** The bytes that a successor and another reader read, with one batch in the journal. */
  private List<Long> bytesReadWith(int files, boolean successorWrites) throws IOException {
    device = formatted(16 << 20, OPTIONS);
    writer = writer(device);
    for (int i = 0; i < files; i++) {
      writer.open("/f" + i, NEW).close();
    }
    writer.close();
    device = device.reopen(false);
    writer = writer(device);
    PfsVolume promoted = preparedReader();
    MemoryVolumeDevice ofOther = device.reopen(true);
    PfsVolume other = PfsVolume.mountReadOnly(ofOther, SystemClock.INSTANCE);
    writer.mkdir("/last");

    succeed(promoted);
    long bySuccessor = device.bytesRead();
    if (successorWrites) {
      writer.mkdir("/next");
    }
    long before = ofOther.bytesRead();
    other.refresh();
    long byOther = ofOther.bytesRead() - before;

    assertThat(names(other)).isEqualTo(names(writer)).hasSize(files + (successorWrites ? 2 : 1));
    return List.of(bySuccessor, byOther);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void neitherSuccessorNorReaderReadsTheSlots(boolean successorWrites) throws IOException {
    assertThat(bytesReadWith(2_000, successorWrites)).isEqualTo(bytesReadWith(20, successorWrites));
  }

  @Test
  void successorKnowsTheSlotsAndBlocksThatWereAddedWhileItFollowed() throws IOException {
    PfsVolume reader = preparedReader();
    for (int i = 0; i < 400; i++) {
      write(writer, "/f" + i, 0, 1, 100);
      reader.refresh();
    }
    writer.unlink("/f0");

    succeed(reader);
    for (int i = 0; i < 400; i++) {
      write(writer, "/g" + i, 0, 2, 100);
    }

    assertIntact();
  }

  @Test
  void successorFreesTheOrphansOfTheOldWriter() throws IOException {
    PfsVolume reader = preparedReader();
    long empty = writer.space().freeBytes();
    write(writer, "/nameless", 0, 1, 100_000);
    writer.open("/nameless", NEW);
    writer.unlink("/nameless");

    succeed(reader);
    writer.awaitQuarantine();

    assertThat(writer.space().freeBytes()).isEqualTo(empty);
    assertIntact();
  }

  @Test
  void successorOfAReaderThatTheRingHasOvertakenLoadsEverything() throws IOException {
    PfsVolume reader = preparedReader();
    for (int i = 0; i < 100; i++) {
      writer.mkdir("/d" + i);
    }

    succeed(reader);

    assertThat(names(writer)).hasSize(100);
    assertIntact();
  }

  /** The device does not report this restore, and both histories have the same positions. */
  @Test
  void successorDoesNotInheritAHistoryThatARestoreHasReplaced() throws IOException {
    byte[] snapshot = device.memory().toArray(ValueLayout.JAVA_BYTE);
    PfsVolume reader = preparedReader();
    writer.mkdir("/undone");
    reader.refresh();
    device.memory().copyFrom(MemorySegment.ofArray(snapshot));
    writer(device.reopen(false)).mkdir("/restored");

    succeed(reader);

    assertThat(names(writer)).containsExactly("restored");
  }

  /** A repair puts its anchor at the ring's first sector, where this reader is too. */
  @Test
  void readerAtTheStartOfTheRingSeesARepair() throws IOException {
    writer.open("/damaged", NEW).close();
    PfsVolume reader = preparedReader();
    long sectors = OPTIONS.journalBytes() / VolumeLayout.SECTOR;
    for (int i = 1; i < sectors; i++) {
      writer.mkdir("/d" + i);
      reader.refresh();
    }
    writer.close();
    reader.refresh();
    long inode =
        VolumeLayout.of(16384, 64 << 10, 512).objectsOffset() + 2 * MetadataObject.BYTES + 20;
    device.memory().set(ValueLayout.JAVA_BYTE, inode, (byte) 0x55);
    device = device.reopen(false);
    Fsck.repair(device, lock(device), false);

    reader.refresh();

    assertThat(names(reader)).doesNotContain("damaged").contains("d1");
  }
}
