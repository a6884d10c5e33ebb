package io.polarj.pfs.volume;

import static io.polarj.pfs.volume.TestMounts.formatted;
import static io.polarj.pfs.volume.TestMounts.lock;
import static io.polarj.pfs.volume.TestMounts.read;
import static io.polarj.pfs.volume.TestMounts.write;
import static io.polarj.pfs.volume.TestMounts.writer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.pfs.device.MemoryVolumeDevice;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.file.PolarFile;
import io.polarj.pfs.volume.fsck.Fsck;
import io.polarj.platform.clock.SystemClock;
import io.polarj.platform.sim.SimScheduler;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Inode IDs are never reused, so a reader's stale handle cannot read or damage another file. */
final class StaleHandleTest {
  private static final MkfsOptions OPTIONS = new MkfsOptions(16384, 64 << 10, 1024, false);

  @Test
  void handleOfARemovedFileNeverRefersToAnother() throws IOException {
    MemoryVolumeDevice device = formatted(16 << 20, OPTIONS);
    PfsVolume fs = writer(device);
    Set<Long> given = makeAndRemove(fs, 60);
    write(fs, "/x", 0, 1, 100);
    assertThat(given).doesNotContain(fs.stat("/x").inode());
    SimScheduler time = new SimScheduler(1);
    PfsVolume reader =
        PfsVolume.mountReadOnly(device.reopen(true), time.newLoop("reader", 0).clock());
    try (PolarFile file = reader.open("/x", Set.of(OpenMode.READ))) {
      given.add(fs.stat("/x").inode());
      fs.unlink("/x");
      for (int mount = 0; mount < 4; mount++) {
        if (mount % 2 == 0) {
          fs.close(); // otherwise simulate a crash
        }
        device = device.reopen(false);
        fs = writer(device);
        Set<Long> more = makeAndRemove(fs, 400); // triggers checkpoints
        assertThat(more).doesNotContainAnyElementsOf(given);
        given.addAll(more);
        reader.refresh();
        time.runUntil(time.nowNanos() + BlockQuarantine.QUARANTINE_NANOS);
        assertThatThrownBy(file::size)
            .isInstanceOfSatisfying(
                PfsException.class, e -> assertThat(e.errno()).isEqualTo(Errno.ESTALE));
      }
    }
  }

  @Test
  void closingAStaleHandleAfterPromotionDoesNotFreeReusedBlocks() throws IOException {
    MemoryVolumeDevice device = formatted(8 << 20, OPTIONS);
    PfsVolume before = writer(device);
    write(before, "/gone", 0, 1, 100);
    MemoryVolumeDevice reading = device.reopen(true);
    PfsVolume fs = PfsVolume.mountReadOnly(reading, SystemClock.INSTANCE);
    PolarFile gone = fs.open("/gone", Set.of(OpenMode.READ));
    final FileExtent room = before.extents("/gone").getFirst();
    before.unlink("/gone");
    write(before, "/other", 0, 2, 100);
    assertThat(before.extents("/other")).containsExactly(room);
    fs.refresh();
    before.close();
    fs.promote(lock(reading));
    gone.close();
    write(fs, "/third", 0, 3, 100);
    assertThat(read(fs, "/other")).hasSize(100).containsOnly(2);
    fs.close();
    assertThat(Fsck.verify(device.reopen(true), true).findings()).isEmpty();
  }

  private static Set<Long> makeAndRemove(PfsVolume fs, int files) throws IOException {
    Set<Long> ids = new HashSet<>();
    for (int i = 0; i < files; i++) {
      write(fs, "/y", 0, 2, 100);
      assertThat(ids.add(fs.stat("/y").inode())).isTrue();
      fs.unlink("/y");
    }
    return ids;
  }
}
