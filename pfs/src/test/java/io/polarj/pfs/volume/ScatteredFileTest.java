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
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PolarFile;
import io.polarj.pfs.volume.format.MetadataObject;
import io.polarj.pfs.volume.format.VolumeLayout;
import io.polarj.pfs.volume.fsck.Fsck;
import io.polarj.pfs.volume.lock.LockArea;
import io.polarj.platform.clock.SystemClock;
import io.polarj.platform.sim.SimScheduler;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a file with more extents than one journal transaction can free. */
@Tag("heavy")
@Tag("nightly")
final class ScatteredFileTest {
  private static final int BLOCK = 16384;
  private static final long VOLUME = 64 << 20;
  private static final int JOURNAL = 64 << 10;
  private static final int OBJECTS = 1024;
  private static final int PIECES = 3500;
  private static final long SIZE = 2L * PIECES * BLOCK;
  private static final long GONE = -1;
  private static MemoryVolumeDevice prepared;
  private static long freeWithout;

  private interface Step {
    void run(PfsVolume fs) throws IOException;
  }

  @BeforeAll
  static void writeTheFile() throws IOException {
    prepared = formatted(VOLUME, new MkfsOptions(BLOCK, JOURNAL, OBJECTS, false));
    PfsVolume fs = writer(prepared);
    freeWithout = fs.space().freeBytes();
    try (PolarFile file = fs.open("/f", NEW)) {
      for (long i = 0; i < PIECES; i++) { // each after a hole
        file.allocate((2 * i + 1) * BLOCK, BLOCK);
      }
      assertThat(file.size()).isEqualTo(SIZE);
    }
    fs.close();
  }

  /** Copies only the metadata, because the data is all zeros. */
  private static MemoryVolumeDevice copy() {
    return copy(VOLUME);
  }

  /** Returns a copy that can grow to {@code sizeLater}. */
  private static MemoryVolumeDevice copy(long sizeLater) {
    MemoryVolumeDevice copy = new MemoryVolumeDevice(VOLUME, sizeLater);
    long metadata = VolumeLayout.of(BLOCK, JOURNAL, OBJECTS).dataOffset();
    copy.memory().copyFrom(prepared.memory().asSlice(0, metadata));
    copy.memory()
        .asSlice(LockArea.OFFSET, LockArea.BYTES)
        .fill((byte) 0); // the copy's epochs start over
    return copy;
  }

  @Test
  void fileThatLacksExtentsIsNamedOnADamagedVolume() throws IOException {
    MemoryVolumeDevice device = copy();
    // The first object after the inode holds the name, and the following ones hold extents.
    long at = VolumeLayout.of(BLOCK, JOURNAL, OBJECTS).objectsOffset() + 9L * MetadataObject.BYTES;
    device.memory().set(ValueLayout.JAVA_BYTE, at + 30, (byte) 0x55);
    List<String> report = new ArrayList<>();
    PfsVolume left = PfsVolume.mountDamaged(device, SystemClock.INSTANCE, report::add);
    assertThat(left.stat("/f").size()).isEqualTo(SIZE);
    assertThatThrownBy(() -> left.open("/f", Set.of(OpenMode.READ)))
        .hasMessageContaining("/f: a part of its extents is lost")
        .hasMessageContaining("{9}");
    assertThat(report).hasSize(2).last().asString().startsWith("/f cannot be read");
  }

  private static long sizeIn(PfsVolume fs) throws IOException {
    return fs.exists("/f") ? fs.stat("/f").size() : GONE;
  }

  /**
   * Crashes the writer at every write of {@code step}. A follower and a new mount must see the file
   * in its old or its new state. In the new state, the next writer must also have all freed space.
   */
  private static void crashAtEveryWrite(Step step, long sizeAfter, long freeAfter)
      throws IOException {
    boolean survived = false;
    for (int death = 0; !survived; death++) {
      MemoryVolumeDevice device = copy();
      PfsVolume fs = writer(device);
      PfsVolume follower = reader(device);
      device.dieAtWrite(death, death % 2); // tear the last write after zero or one sector
      try {
        step.run(fs);
        survived = true;
        assertThat(fs.space().freeBytes()).isEqualTo(freeAfter);
      } catch (IOException e) {
        assertThat(device.dead()).as("%s", e).isTrue();
      }
      long size = sizeIn(reader(device));
      assertThat(size).as("death %d", death).isIn(survived ? sizeAfter : SIZE, sizeAfter);
      follower.refresh();
      assertThat(sizeIn(follower)).as("death %d", death).isEqualTo(size);
      assertThat(Fsck.verify(device.reopen(true), false).findings())
          .as("death %d", death)
          .isEmpty();
      PfsVolume after = writer(device.reopen(false));
      assertThat(sizeIn(after)).as("death %d", death).isEqualTo(size);
      assertThat(after.space().freeBytes())
          .as("death %d", death)
          .isEqualTo(size == SIZE ? freeWithout - (long) PIECES * BLOCK : freeAfter);
      after.close();
      assertThat(Fsck.verify(device.reopen(false), false).findings()).isEmpty();
    }
  }

  @Test
  void isReadWhileItGetsMorePieces() throws Exception {
    PfsVolume fs = writer(formatted(VOLUME, new MkfsOptions(BLOCK, JOURNAL, OBJECTS, false)));
    try (PolarFile file = fs.open("/f", NEW)) {
      file.write(0, MemorySegment.ofArray(new byte[] {7}));
      Background growth =
          Background.start(() -> {
            for (long i = 1; i < 1000; i++) {
              file.allocate(2 * i * BLOCK, BLOCK);
            }
          });
      byte[] first = new byte[1];
      while (!growth.done()) {
        file.read(0, MemorySegment.ofArray(first));
        assertThat(first).containsExactly(7);
      }
      growth.join();
    }
    fs.close();
  }

  @Test
  void isRemoved() throws IOException {
    crashAtEveryWrite(fs -> fs.unlink("/f"), GONE, freeWithout);
  }

  @Test
  void isRemovedWhenItsLastHandleIsClosed() throws IOException {
    crashAtEveryWrite(
        fs -> {
          PolarFile file = fs.open("/f", NEW);
          fs.unlink("/f");
          file.close();
        },
        GONE,
        freeWithout);
  }

  @Test
  void staysReadableWhileOpenAtEveryStageOfRemoval() throws IOException {
    boolean survived = false;
    for (int death = 0; !survived; death++) {
      SimScheduler time = new SimScheduler(1);
      MemoryVolumeDevice device = copy();
      PfsVolume fs = writer(device, time);
      write(fs, "/f", BLOCK, 7, 1);
      PfsVolume reader =
          PfsVolume.mountReadOnly(device.reopen(true), time.newLoop("reader", 0).clock());
      try (PolarFile file = reader.open("/f", Set.of(OpenMode.READ))) {
        survived = isRemoved(fs, device, death);
        reader.refresh();
        assertThat(file.size()).as("death %d", death).isEqualTo(SIZE);
        byte[] first = new byte[1];
        assertThat(file.read(BLOCK, MemorySegment.ofArray(first))).isEqualTo(1);
        assertThat(first).as("death %d", death).containsExactly(7);
      }
    }
  }

  private static boolean isRemoved(PfsVolume fs, MemoryVolumeDevice device, int death) {
    device.dieAtWrite(death, 0);
    try {
      fs.unlink("/f");
      return true;
    } catch (IOException e) {
      assertThat(device.dead()).as("%s", e).isTrue();
      return false;
    }
  }

  @Test
  void isStaleAfterAPromotionDuringItsRemoval() throws IOException {
    MemoryVolumeDevice device = copy();
    PfsVolume fs = writer(device);
    MemoryVolumeDevice own = device.reopen(true);
    PfsVolume next = PfsVolume.mountReadOnly(own, SystemClock.INSTANCE);
    try (PolarFile file = next.open("/f", Set.of(OpenMode.READ))) {
      assertThat(isRemoved(fs, device, 3)).isFalse();
      next.refresh();
      assertThat(next.space().freeBytes())
          .as("with some of its blocks")
          .isGreaterThan(freeWithout - (long) PIECES * BLOCK)
          .isLessThan(freeWithout);
      next.promote(lock(own));
      assertThatThrownBy(file::size).hasMessageContaining("ESTALE");
    }
    assertThat(next.space().freeBytes()).isEqualTo(freeWithout);
  }

  /** The file's extents fill more objects than fit in one transaction. */
  @Test
  void isChangedInFrontOfAllItsPieces() throws IOException {
    MemoryVolumeDevice device = copy();
    PfsVolume fs = writer(device);
    try (PolarFile file = fs.open("/f", NEW)) {
      file.allocate(0, BLOCK);
      assertThat(fs.space().freeBytes()).isEqualTo(freeWithout - (PIECES + 1L) * BLOCK);
      file.punch(BLOCK, BLOCK);
    }
    assertThat(fs.extents("/f")).hasSize(PIECES);
    assertThat(fs.extents("/f").getFirst().fileOffset()).isZero();
    assertThat(reader(device).extents("/f")).isEqualTo(fs.extents("/f"));
    assertThat(Fsck.verify(device.reopen(true), false).findings()).isEmpty();
  }

  @Test
  void hasAllItsHolesFilledAndAllItsPiecesPunchedOutInOneCall() throws IOException {
    MemoryVolumeDevice device = copy(2 * VOLUME);
    PfsVolume fs = writer(device);
    device.grow();
    fs.grow();
    long free = fs.space().freeBytes();
    try (PolarFile file = fs.open("/f", NEW)) {
      file.allocate(0, SIZE);
      assertThat(fs.space().freeBytes()).isEqualTo(free - (long) PIECES * BLOCK);
      assertThat(reader(device).extents("/f")).isEqualTo(fs.extents("/f")).hasSize(2 * PIECES);
      file.punch(0, SIZE);
      assertThat(fs.space().freeBytes()).isEqualTo(free + (long) PIECES * BLOCK);
      assertThat(reader(device).extents("/f")).isEmpty();
      assertThat(file.size()).isEqualTo(SIZE);
    }
    assertThat(Fsck.verify(device.reopen(true), false).findings()).isEmpty();
  }

  @Test
  void staysConsistentAfterACrashDuringPunch() throws IOException {
    boolean survived = false;
    for (int death = 0; !survived; death++) {
      MemoryVolumeDevice device = copy();
      PfsVolume fs = writer(device);
      PolarFile file = fs.open("/f", NEW);
      device.dieAtWrite(death, death % 2);
      try {
        file.punch(0, SIZE);
        survived = true;
      } catch (IOException e) {
        assertThat(device.dead()).as("%s", e).isTrue();
      }
      PfsVolume after = writer(device.reopen(false));
      assertThat(sizeIn(after)).as("death %d", death).isEqualTo(SIZE);
      assertThat(after.space().freeBytes())
          .as("death %d", death)
          .isEqualTo(freeWithout - (long) after.extents("/f").size() * BLOCK);
      after.close();
      assertThat(Fsck.verify(device.reopen(false), false).findings()).isEmpty();
    }
  }

  @Test
  void isTruncated() throws IOException {
    int left = 100;
    crashAtEveryWrite(
        fs -> {
          try (PolarFile file = fs.open("/f", NEW)) {
            file.truncate(2L * left * BLOCK);
          }
        },
        2L * left * BLOCK,
        freeWithout - (long) left * BLOCK);
  }
}
