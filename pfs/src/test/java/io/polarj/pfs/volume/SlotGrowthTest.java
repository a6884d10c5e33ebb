package io.polarj.pfs.volume;

import static io.polarj.pfs.volume.TestMounts.NEW;
import static io.polarj.pfs.volume.TestMounts.formatted;
import static io.polarj.pfs.volume.TestMounts.lock;
import static io.polarj.pfs.volume.TestMounts.reader;
import static io.polarj.pfs.volume.TestMounts.write;
import static io.polarj.pfs.volume.TestMounts.writer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.pfs.device.MemoryVolumeDevice;
import io.polarj.pfs.file.Access;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.FileStat;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.file.PolarFile;
import io.polarj.pfs.volume.format.VolumeLayout;
import io.polarj.pfs.volume.fsck.Fsck;
import io.polarj.pfs.volume.fsck.FsckReport;
import io.polarj.pfs.volume.fsck.FsckReport.Cure;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests adding metadata slots when a volume needs more than mkfs created. */
final class SlotGrowthTest {
  private static final int OBJECTS = 64;
  private static final MkfsOptions FEW = new MkfsOptions(16384, 64 << 10, OBJECTS, false);

  private static List<String> names(PfsVolume fs) throws IOException {
    return fs.readdir("/").stream().map(FileStat::name).toList();
  }

  private static void makeFiles(PfsVolume fs, int from, int to) throws IOException {
    for (int i = from; i < to; i++) {
      fs.open("/f" + i, NEW).close();
    }
  }

  private static void assertConsistent(MemoryVolumeDevice device, PfsVolume fs) throws IOException {
    FsckReport report = Fsck.verify(device, true);
    assertThat(report.findings()).isEmpty();
    assertThat((report.blocks() - report.usedBlocks()) * FEW.blockBytes())
        .isEqualTo(fs.space().freeBytes());
  }

  @Test
  void addedSlotsAreVisibleToReadersAndAfterACrash() throws IOException {
    MemoryVolumeDevice device = formatted(4 << 20, FEW);
    PfsVolume fs = writer(device);
    PfsVolume follower = reader(device);
    for (int files = 100; files <= 1000; files += 100) {
      makeFiles(fs, files - 100, files);
      follower.refresh();
      assertThat(names(follower)).hasSize(files).isEqualTo(names(fs));
      assertThat(names(reader(device))).isEqualTo(names(fs));
    }
    assertThat(follower.space()).isEqualTo(fs.space());
    write(fs, "/data", 0, 1, (int) fs.space().freeBytes());
    assertConsistent(device, fs);
    PfsVolume after = writer(device.reopen(false));
    assertThat(names(after)).isEqualTo(names(fs));
    assertThat(after.space()).isEqualTo(fs.space());
  }

  @Test
  void grownVolumeAcceptsMoreNames() throws IOException {
    MemoryVolumeDevice device = new MemoryVolumeDevice(2 << 20, 8 << 20);
    Mkfs.run(device, FEW, 7, 1000);
    PfsVolume fs = writer(device);
    write(fs, "/data", 0, 1, (int) fs.space().freeBytes());
    assertThat(fs.inodes().free()).isLessThan(OBJECTS);
    assertThatThrownBy(() -> makeFiles(fs, 0, OBJECTS))
        .isInstanceOfSatisfying(
            PfsException.class, e -> assertThat(e.errno()).isEqualTo(Errno.ENOSPC))
        .hasMessageContaining("no space for more names")
        .hasMessageContaining("enlarge its device");
    device.grow();
    fs.grow();
    assertThat(fs.inodes().free()).isGreaterThan(2000);
    makeFiles(fs, 0, 2000);
    fs.close();
    assertThat(names(reader(device))).hasSize(2001);
    assertThat(Fsck.verify(device, true).findings()).isEmpty();
  }

  @Test
  void enospcChecksWhetherTheVolumeHasGrown() throws IOException {
    PfsVolume files = grownWhileFull();
    makeFiles(files, 0, OBJECTS);
    assertThat(names(files)).contains("f0", "f" + (OBJECTS - 1));
    PfsVolume links = grownWhileFull();
    links.symlink("/link", new byte[] {'x'}, Access.ofLink(0, 0));
    assertThat(names(links)).contains("link");
  }

  private static PfsVolume grownWhileFull() throws IOException {
    MemoryVolumeDevice device = new MemoryVolumeDevice(2 << 20, 8 << 20);
    Mkfs.run(device, FEW, 7, 1000);
    PfsVolume fs = writer(device);
    write(fs, "/data", 0, 1, (int) fs.space().freeBytes());
    device.grow(); // without notifying this mount
    return fs;
  }

  @Test
  void fragmentedFileGetsSlotsForItsExtents() throws IOException {
    MemoryVolumeDevice device = formatted(32 << 20, FEW);
    PfsVolume fs = writer(device);
    int extents = OBJECTS * 15; // an object holds 14 extents
    try (PolarFile file = fs.open("/sparse", NEW)) {
      for (int i = 0; i < extents; i++) {
        file.write(2L * i * FEW.blockBytes(), MemorySegment.ofArray(new byte[] {4}));
      }
    }
    assertThat(reader(device).extents("/sparse")).hasSize(extents);
    assertConsistent(device, fs);
  }

  @Test
  void acknowledgedChangesSurviveACrashAtAnyWrite() throws IOException {
    boolean survived = false;
    for (int death = 0; !survived; death++) {
      MemoryVolumeDevice device = formatted(2 << 20, FEW);
      PfsVolume fs = writer(device);
      makeFiles(fs, 0, 28);
      device.dieAtWrite(death / 2, death % 2); // tear the last write after zero or one sector
      List<String> acknowledged = new ArrayList<>();
      try {
        for (int i = 28; i < 80; i++) {
          makeFiles(fs, i, i + 1);
          acknowledged.add("f" + i);
        }
        survived = true;
      } catch (IOException e) {
        assertThat(device.dead()).isTrue();
      }
      assertThat(Fsck.verify(device.reopen(true), true).findings()).as("death %d", death).isEmpty();
      PfsVolume after = writer(device.reopen(false));
      assertThat(names(after)).as("death %d", death).containsAll(acknowledged);
      makeFiles(after, 100, 150);
      assertThat(names(reader(device))).as("death %d", death).isEqualTo(names(after));
      after.close();
    }
  }

  @Test
  void slotAreasAreRecoveredWhenObjectZeroIsDamaged() throws IOException {
    MemoryVolumeDevice device = formatted(4 << 20, FEW);
    PfsVolume fs = writer(device);
    makeFiles(fs, 0, 500);
    List<String> before = names(fs);
    fs.close();
    long at = VolumeLayout.of(16384, FEW.journalBytes(), OBJECTS).objectsOffset() + 10;
    byte old = device.memory().get(ValueLayout.JAVA_BYTE, at);
    device.memory().set(ValueLayout.JAVA_BYTE, at, (byte) (old ^ 0x40));
    assertThatThrownBy(() -> reader(device)).hasMessageContaining("polarj pfs fsck");
    MemoryVolumeDevice again = device.reopen(false);
    FsckReport report = Fsck.repair(again, lock(again), true);
    assertThat(report.findings())
        .singleElement()
        .satisfies(finding -> {
          assertThat(finding.what()).contains("object 0");
          assertThat(finding.cure()).isEqualTo(Cure.WHOLE);
        });
    assertThat(names(writer(device.reopen(false)))).isEqualTo(before);
  }
}
