package io.polarj.pfs.volume;

import static io.polarj.pfs.volume.TestMounts.formatted;
import static io.polarj.pfs.volume.TestMounts.reader;
import static io.polarj.pfs.volume.TestMounts.write;
import static io.polarj.pfs.volume.TestMounts.writer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.pfs.device.MemoryVolumeDevice;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.FileStat;
import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.file.PolarFile;
import io.polarj.pfs.volume.format.MetadataObject;
import io.polarj.pfs.volume.format.VolumeLayout;
import io.polarj.platform.clock.SystemClock;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A read-only mount shows all of the writer's files or reports an error. It never silently omits
 * some.
 */
final class FollowerTest {
  private static final MkfsOptions OPTIONS = new MkfsOptions(16384, 64 << 10, 1024, false);
  private static final long SLOTS = VolumeLayout.of(16384, 64 << 10, 1024).objectsOffset();

  /** The inode of {@code /first}. Object 0 is the volume size and object 1 the root directory. */
  private static final int DAMAGED = 2;

  private MemoryVolumeDevice device;
  private PfsVolume volume;

  @BeforeEach
  void make() throws IOException {
    device = formatted(8 << 20, OPTIONS);
    volume = writer(device);
    write(volume, "/first", 0, 1, 100);
  }

  private void flip() {
    long at = SLOTS + (long) DAMAGED * MetadataObject.BYTES + 30;
    byte old = device.memory().get(ValueLayout.JAVA_BYTE, at);
    device.memory().set(ValueLayout.JAVA_BYTE, at, (byte) (old ^ 0x40));
  }

  private static List<String> names(FileSystem fs) throws IOException {
    return fs.readdir("/").stream().map(FileStat::name).toList();
  }

  private static void assertReportsDamage(
      org.assertj.core.api.ThrowableAssert.ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOf(PfsException.class)
        .hasMessageContaining("object " + DAMAGED + ":")
        .hasMessageContaining("polarj pfs fsck");
  }

  @Test
  void mountReportsTheDamagedObject() throws IOException {
    volume.close();
    flip();
    assertReportsDamage(() -> reader(device));
    assertReportsDamage(() -> writer(device.reopen(false)));
  }

  @Test
  void mountDamagedExposesUnaffectedFiles() throws IOException {
    write(volume, "/second", 0, 2, 100);
    volume.mkdir("/directory");
    write(volume, "/directory/third", 0, 3, 100);
    volume.close();
    flip();
    List<String> report = new ArrayList<>();
    PfsVolume left = PfsVolume.mountDamaged(device, SystemClock.INSTANCE, report::add);
    assertThat(report).anyMatch(line -> line.startsWith("/first ") && line.contains("object 2 "));
    assertThat(names(left)).containsExactly("directory", "first", "second");
    assertThatThrownBy(() -> left.open("/first", Set.of(OpenMode.READ)))
        .isInstanceOfSatisfying(PfsException.class, e -> assertThat(e.errno()).isEqualTo(Errno.EIO))
        .hasMessageContaining("/first: metadata object 2 is damaged");
    byte[] bytes = new byte[100];
    for (String path : List.of("/second", "/directory/third")) {
      try (PolarFile file = left.open(path, Set.of(OpenMode.READ))) {
        assertThat(file.read(0, MemorySegment.ofArray(bytes))).as(path).isEqualTo(100);
        assertThat(bytes[99]).as(path).isEqualTo((byte) (path.equals("/second") ? 2 : 3));
      }
    }
    assertThatThrownBy(() -> left.mkdir("/new")).hasMessageContaining("read-only");
  }

  @Test
  void followerReportsDamageUntilItIsRepaired() throws IOException {
    PfsVolume reader = reader(device);
    for (int i = 0; i < 100; i++) {
      write(volume, "/f" + i, 0, i, 100); // triggers several checkpoints
    }
    flip();
    assertReportsDamage(reader::refresh);
    assertReportsDamage(() -> reader.readdir("/"));
    assertReportsDamage(() -> reader.stat("/first"));
    flip();
    assertThat(names(reader)).hasSize(101).isEqualTo(names(volume));
  }

  @Test
  void batchesReadBeforeADeviceFailureAreKept() throws IOException {
    MemoryVolumeDevice through = device.reopen(true);
    PfsVolume reader = PfsVolume.mountReadOnly(through, SystemClock.INSTANCE);
    volume.mkdir("/a");
    volume.mkdir("/b");
    through.failReadAfter(1);
    assertThatThrownBy(reader::refresh).hasStackTraceContaining("this read failed");
    reader.refresh();
    assertThat(names(reader)).containsExactly("a", "b", "first");
  }

  @Test
  void readAtTheEndSeesWhatTheWriterHasAppendedSince() throws IOException {
    PfsVolume reader = reader(device);
    byte[] bytes = new byte[10];
    try (PolarFile file = reader.open("/first", Set.of(OpenMode.READ))) {
      assertThat(file.read(100, MemorySegment.ofArray(bytes))).isZero();
      write(volume, "/first", 100, 2, 7);
      assertThat(file.read(100, MemorySegment.ofArray(bytes))).isEqualTo(7);
      assertThat(bytes).startsWith(2, 2, 2, 2, 2, 2, 2, 0);
      assertThat(file.size()).isEqualTo(107);
      assertThat(file.read(107, MemorySegment.ofArray(bytes))).isZero();
    }
  }

  @Test
  void onePollSeesChangesOfTheOldAndNewWriter() throws IOException {
    PfsVolume reader = reader(device);
    volume.mkdir("/last");
    writer(device.reopen(false)).mkdir("/next");
    reader.refresh();
    assertThat(names(reader)).containsExactly("first", "last", "next");
  }

  /** Simulates a snapshot restore. */
  private void restore(byte[] snapshot) {
    MemorySegment.copy(MemorySegment.ofArray(snapshot), 0, device.memory(), 0, snapshot.length);
  }

  private byte[] snapshot() {
    return device.memory().toArray(ValueLayout.JAVA_BYTE);
  }

  @Test
  void restoredVolumeIsSeenBeforeItHasAWriter() throws IOException {
    byte[] snapshot = snapshot();
    volume.mkdir("/later");
    PfsVolume reader = reader(device);
    assertThat(names(reader)).containsExactly("first", "later");
    restore(snapshot);
    reader.refresh();
    assertThat(names(reader)).containsExactly("first");
  }

  @Test
  void restoredVolumeIsSeenAlsoWhenTheJournalWasEmptyAtMount() throws IOException {
    byte[] snapshot = snapshot();
    volume.mkdir("/later");
    volume.close();
    PfsVolume reader = reader(device);
    restore(snapshot);
    reader.refresh();
    assertThat(names(reader)).containsExactly("first");
  }

  /** Both histories have batches with the same numbers at the same offsets. */
  @Test
  void journalsBeforeAndAfterARestoreAreNotConfused() throws IOException {
    byte[] snapshot = snapshot();
    for (int changes = 0; changes < 12; changes++) {
      PfsVolume reader = readerOfFiveChangesAfter(snapshot);
      restore(snapshot);
      PfsVolume next = writer(device.reopen(false));
      for (int i = 0; i < changes; i++) {
        next.mkdir("/after" + i);
      }
      reader.refresh();
      assertThat(names(reader)).as("%d changes", changes).isEqualTo(names(next));
    }
  }

  private PfsVolume readerOfFiveChangesAfter(byte[] snapshot) throws IOException {
    restore(snapshot);
    PfsVolume before = writer(device.reopen(false));
    for (int i = 0; i < 5; i++) {
      before.mkdir("/before" + i);
    }
    return reader(device);
  }
}
