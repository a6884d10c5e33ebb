package io.polarj.pfs.volume;

import static io.polarj.pfs.volume.TestMounts.NEW;
import static io.polarj.pfs.volume.TestMounts.formatted;
import static io.polarj.pfs.volume.TestMounts.read;
import static io.polarj.pfs.volume.TestMounts.write;
import static io.polarj.pfs.volume.TestMounts.writer;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import io.polarj.pfs.device.MemoryVolumeDevice;
import io.polarj.pfs.file.PolarFile;
import io.polarj.pfs.volume.fsck.Fsck;
import io.polarj.pfs.volume.meta.InodeState;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * An unlinked file is freed when its handle is closed, even if other threads have pending
 * operations on it.
 */
final class CloseInUseTest {
  private static final MkfsOptions OPTIONS = new MkfsOptions(16384, 64 << 10, 1024, false);
  private static final int BLOCK = 16384;

  @FunctionalInterface
  interface Operation {
    void on(PolarFile file) throws IOException;
  }

  static Stream<Arguments> changes() {
    MemorySegment bytes = MemorySegment.ofArray(new byte[100]);
    MemorySegment sectors = MemorySegment.ofArray(new byte[BLOCK]);
    return Stream.of(
        change("write", file -> file.write(4L * BLOCK, bytes)),
        change("write of whole sectors", file -> file.write(4L * BLOCK, sectors)),
        change("append", file -> file.append(bytes)),
        change("allocate", file -> file.allocate(0, 4L * BLOCK)),
        change("punch", file -> file.punch(0, BLOCK)),
        change("truncate", file -> file.truncate(0)));
  }

  private static Arguments change(String name, Operation operation) {
    return argumentSet(name, operation);
  }

  @ParameterizedTest
  @MethodSource("changes")
  void pendingChangeFailsOnceTheFileIsFreed(Operation change) throws Exception {
    MemoryVolumeDevice device = formatted(8 << 20, OPTIONS);
    PfsVolume fs = writer(device);
    final var before = fs.space();
    PolarFile file = fs.open("/f", NEW);
    file.allocate(0, 2 * BLOCK);
    final long id = file.stat().inode();
    fs.unlink("/f");
    InodeState inode = fs.metadata().withReadLock(now -> now.inode(id));
    Background changes;
    inode.growth().lock(); // simulates another change in progress
    try {
      changes = Background.start(() -> change.on(file));
      Awaitility.await().atMost(1, MINUTES).until(inode.growth()::hasQueuedThreads);
      file.close();
      write(fs, "/next", 0, 7, 2 * BLOCK); // reuses the blocks
    } finally {
      inode.growth().unlock();
    }
    assertThatThrownBy(changes::join).hasMessageContaining("/f is closed");
    assertThat(read(fs, "/next")).hasSize(2 * BLOCK).containsOnly(7);
    fs.unlink("/next");
    assertThat(fs.space()).isEqualTo(before);
    fs.close();
    assertThat(Fsck.verify(device.reopen(true), true).findings()).isEmpty();
  }
}
