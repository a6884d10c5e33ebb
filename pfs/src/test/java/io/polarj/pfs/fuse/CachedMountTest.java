package io.polarj.pfs.fuse;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.pfs.file.FileStat;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PolarFile;
import io.polarj.pfs.volume.PfsVolume;
import io.polarj.pfs.volume.TestVolume;
import io.polarj.platform.clock.SystemClock;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Random;
import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests page cache use and writeback. {@link FuseMountTest} covers the rest. */
final class CachedMountTest {
  private static final int PIECE = 100;
  private static final int PIECES = 1_000;

  @TempDir Path directory;
  @AutoClose private TestMount mounted;
  private TestVolume volume;

  @BeforeEach
  void mount() throws IOException {
    mounted = TestMount.on(directory, true);
    volume = mounted.volume();
  }

  @Test
  void smallWritesReachTheVolumeTogetherAndBeforeFsyncReturns() throws IOException {
    byte[] content = new byte[PIECES * PIECE];
    new Random(7).nextBytes(content);
    Path f = directory.resolve("f");
    try (FileChannel channel =
        FileChannel.open(f, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      for (int piece = 0; piece < PIECES; piece++) {
        channel.write(ByteBuffer.wrap(content, piece * PIECE, PIECE));
      }
      channel.force(true);
      assertThat(onVolume("/f")).isEqualTo(content);
    }
    assertThat(calls("write")).isBetween(1L, PIECES / 10L);
    assertThat(f).hasBinaryContent(content);
    assertThat(calls("read")).as("it was in the page cache").isZero();
    assertThat(volume.mounted().stat("/f").modifiedMillis())
        .isEqualTo(Files.getLastModifiedTime(f).toMillis());
  }

  @Test
  void unmountWritesBackOpenFiles() throws IOException {
    Path f = directory.resolve("f");
    try (FileChannel channel =
        FileChannel.open(f, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      channel.write(ByteBuffer.wrap(new byte[] {1, 2, 3}));
      mounted.mount().unmount();
      Awaitility.await().atMost(1, MINUTES).until(() -> volume.mounted().stat("/f").size() == 3);
      assertThat(onVolume("/f")).containsExactly(1, 2, 3);
    }
  }

  @Test
  void readOnlyMountRejectsCaching() throws IOException {
    MountOptions options = new MountOptions(0, 0, true);
    try (PfsVolume reader = volume.mountReader()) {
      assertThatThrownBy(
              () -> FuseMount.mount(reader, SystemClock.INSTANCE, "test", directory, options))
          .hasMessageContaining("a read-only mount cannot use the page cache");
    }
  }

  private byte[] onVolume(String path) throws IOException {
    try (PolarFile file = volume.mounted().open(path, Set.of(OpenMode.READ));
        Arena arena = Arena.ofConfined()) {
      FileStat stat = file.stat();
      MemorySegment content = arena.allocate(stat.size());
      assertThat(file.read(0, content)).isEqualTo((int) stat.size());
      return content.toArray(ValueLayout.JAVA_BYTE);
    }
  }

  private long calls(String kind) throws IOException {
    return MountControl.of(directory)
        .stats()
        .lines()
        .map(line -> line.split(" +"))
        .filter(line -> line[0].equals(kind))
        .mapToLong(line -> Long.parseLong(line[1]))
        .sum();
  }
}
