package io.polarj.pfs.volume;

import static io.polarj.pfs.volume.TestMounts.formatted;
import static io.polarj.pfs.volume.TestMounts.writer;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.pfs.device.MemoryVolumeDevice;
import io.polarj.pfs.device.VolumeDevice;
import io.polarj.pfs.file.Access;
import io.polarj.pfs.volume.format.VolumeLayout;
import io.polarj.pfs.volume.journal.JournalWriter;
import io.polarj.pfs.volume.meta.Change;
import io.polarj.pfs.volume.meta.Namespace;
import io.polarj.platform.clock.SystemClock;
import io.polarj.platform.disk.IoCallback;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.MemorySegment;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Loads many metadata slots while the writer wraps its small ring several times. */
final class LoadDuringWritesTest {
  private static final int DIRECTORIES = 40_000;
  private static final MkfsOptions OPTIONS =
      new MkfsOptions(16384, 64 << 10, 2 * DIRECTORIES + 2000, false);
  private static final VolumeLayout LAYOUT =
      VolumeLayout.of(16384, OPTIONS.journalBytes(), OPTIONS.objects());

  /** Creates a directory (a one-sector batch) on the writer for every MiB of slots read. */
  private static final class Beside implements VolumeDevice {
    private final VolumeDevice inner;
    private final PfsVolume writer;
    private int made;

    Beside(VolumeDevice inner, PfsVolume writer) {
      this.inner = inner;
      this.writer = writer;
    }

    @Override
    public long size() {
      return inner.size();
    }

    @Override
    public boolean readOnly() {
      return true;
    }

    @Override
    public void read(long offset, MemorySegment target, IoCallback done) {
      if (offset >= LAYOUT.objectsOffset()) {
        try {
          writer.mkdir("/beside" + made++);
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      }
      inner.read(offset, target, done);
    }

    @Override
    public void write(long offset, MemorySegment source, IoCallback done) {
      throw new IllegalStateException("a reader must not write");
    }

    @Override
    public void close() {
      inner.close();
    }
  }

  private static void makeDirectories(PfsVolume fs) throws IOException {
    VolumeMetadata metadata = fs.metadata();
    metadata.mutate(
        "/",
        now -> {
          JournalWriter.Ticket last = null;
          for (int made = 0; made < DIRECTORIES; made += 20) {
            Change change = new Change(now);
            for (int i = made; i < made + 20; i++) {
              long id = change.createInode(true, 1000, Access.UNSET);
              change.addName(now.inode(Namespace.ROOT), "d" + i, id, 1000);
            }
            last = metadata.submit(change, List.of());
          }
          return last;
        });
  }

  @Test
  void mountSucceedsWhileTheWriterWrapsTheJournal() throws IOException {
    MemoryVolumeDevice device = formatted(64 << 20, OPTIONS);
    PfsVolume writer = writer(device);
    makeDirectories(writer);
    Beside beside = new Beside(device.reopen(true), writer);
    PfsVolume reader = PfsVolume.mountReadOnly(beside, SystemClock.INSTANCE);
    assertThat(beside.made).as("more than the ring has sectors, read once").isBetween(17, 25);
    assertThat(reader.readdir("/")).isEqualTo(writer.readdir("/"));
    reader.close();
    writer.close();
  }
}
