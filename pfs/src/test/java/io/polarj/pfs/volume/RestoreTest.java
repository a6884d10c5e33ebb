package io.polarj.pfs.volume;

import static io.polarj.pfs.volume.TestMounts.formatted;
import static io.polarj.pfs.volume.TestMounts.write;
import static io.polarj.pfs.volume.TestMounts.writer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.pfs.device.MemoryVolumeDevice;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.FileStat;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.file.PolarFile;
import io.polarj.platform.clock.SystemClock;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.List;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A read-only mount shows the volume from before or after a restore, never a mix. */
final class RestoreTest {
  private static final MkfsOptions OPTIONS = new MkfsOptions(16384, 64 << 10, 1024, false);
  private static final int FILES = 60;

  private MemoryVolumeDevice device;
  private byte[] snapshot;
  private List<FileStat> shown;

  /** Takes a snapshot, then relocates every file and triggers several checkpoints. */
  @BeforeEach
  void make() throws IOException {
    device = formatted(8 << 20, OPTIONS);
    PfsVolume volume = writer(device);
    fill(volume, "/a", 1);
    write(volume, "/kept", 0, 9, 100);
    final List<FileExtent> place = volume.extents("/kept");
    shown = volume.readdir("/");
    snapshot = device.memory().toArray(ValueLayout.JAVA_BYTE);
    for (int i = 0; i < FILES; i++) {
      volume.unlink("/a" + i);
    }
    try (PolarFile kept = volume.open("/kept", TestMounts.NEW)) {
      kept.truncate(0);
    }
    write(volume, "/takes its place", 0, 2, 4 << 20);
    fill(volume, "/b", 2);
    write(volume, "/kept", 0, 3, 100);
    assertThat(volume.extents("/kept")).isNotEqualTo(place);
    volume.close();
  }

  private static void fill(PfsVolume volume, String path, int value) throws IOException {
    for (int i = 0; i < FILES; i++) {
      write(volume, path + i, 0, value, 100);
    }
  }

  @Test
  void mountReloadsAfterARestoreAtAnyRead() throws IOException {
    byte[] later = device.memory().toArray(ValueLayout.JAVA_BYTE);
    boolean within = true;
    int read = 1;
    for (; within; read++) {
      device.restore(later);
      MemoryVolumeDevice through = device.reopen(true);
      int before = device.restores();
      through.afterReads(read, () -> device.restore(snapshot));
      PfsVolume reader = PfsVolume.mountReadOnly(through, SystemClock.INSTANCE);
      within = device.restores() > before;
      if (within) {
        assertThat(reader.readdir("/")).as("restored after %d reads", read).isEqualTo(shown);
      }
    }
    assertThat(read).as("reads of a mount").isGreaterThan(5);
  }

  @Test
  void fileIsReadFromTheBlocksThatItHasSinceTheRestore() throws IOException {
    PfsVolume reader = TestMounts.reader(device);
    assertThat(begin(reader, "/kept")).containsOnly(3);
    device.restore(snapshot);
    assertThat(begin(reader, "/kept")).containsOnly(9);
  }

  @Test
  void handleFromBeforeARestoreIsStale() throws IOException {
    device = formatted(8 << 20, OPTIONS);
    PfsVolume before = writer(device);
    write(before, "/shown", 0, 1, 100);
    snapshot = device.memory().toArray(ValueLayout.JAVA_BYTE);
    before.mkdir("/gone"); // consumes a generation so that the next mount reuses the inode ID
    before.rmdir("/gone");
    write(before, "/before", 0, 2, 100);
    PfsVolume reader = TestMounts.reader(device);
    PolarFile file = reader.open("/before", Set.of(OpenMode.READ));
    device.restore(snapshot);
    PfsVolume after = writer(device.reopen(false));
    write(after, "/after", 0, 3, 100);
    assertThat(after.stat("/after").inode()).isEqualTo(before.stat("/before").inode());
    MemorySegment bytes = MemorySegment.ofArray(new byte[50]);
    assertStale(() -> file.read(0, bytes));
    assertStale(file::size);
    file.close();
    assertThat(begin(reader, "/after")).containsOnly(3);
    assertThat(begin(reader, "/shown")).containsOnly(1);
  }

  private static void assertStale(ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            PfsException.class, e -> assertThat(e.errno()).isEqualTo(Errno.ESTALE))
        .hasMessageContaining("/before was opened before the volume was restored to a snapshot");
  }

  /** Reads only a prefix, because a read past the end always polls the journal. */
  private static byte[] begin(PfsVolume reader, String path) throws IOException {
    byte[] bytes = new byte[50];
    try (PolarFile file = reader.open(path, Set.of(OpenMode.READ))) {
      assertThat(file.read(0, MemorySegment.ofArray(bytes))).isEqualTo(bytes.length);
    }
    return bytes;
  }
}
