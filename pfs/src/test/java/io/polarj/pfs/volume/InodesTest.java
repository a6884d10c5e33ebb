package io.polarj.pfs.volume;

import static io.polarj.pfs.volume.TestMounts.formatted;
import static io.polarj.pfs.volume.TestMounts.write;
import static io.polarj.pfs.volume.TestMounts.writer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.pfs.device.MemoryVolumeDevice;
import io.polarj.pfs.file.Access;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Tests where access by inode ID differs from access by path. */
final class InodesTest {
  private static final MkfsOptions OPTIONS = new MkfsOptions(16384, 64 << 10, 1024, false);
  private final MemoryVolumeDevice device = formatted(16 << 20, OPTIONS);
  private final PfsVolume fs = writer(device);
  private final Inodes inodes = fs.inodes();

  InodesTest() throws IOException {}

  @Test
  void namesAreLookedUpInADirectoryThatWasMoved() throws IOException {
    fs.mkdir("/a");
    long a = inodes.lookup(Inodes.ROOT, "a").inode();
    fs.rename("/a", "/b");
    inodes.mkdir(a, "c", Access.UNSET);
    assertThat(fs.stat("/b/c").inode()).isEqualTo(inodes.lookup(a, "c").inode());
    fs.rmdir("/b/c");
    fs.rmdir("/b");
    fs.mkdir("/b");
    assertThatThrownBy(() -> inodes.mkdir(a, "c", Access.UNSET)).hasMessageContaining("ESTALE");
  }

  /** The path by which the directory was looked up is no longer valid. */
  @Test
  void directoryIsNotMovedBeneathItself() throws IOException {
    fs.mkdir("/a");
    fs.mkdir("/b");
    fs.mkdir("/b/c");
    long c = inodes.lookup(inodes.lookup(Inodes.ROOT, "b").inode(), "c").inode();
    fs.rename("/b", "/a/b");
    PfsVolume mountedAgain = writer(device.reopen(false));
    assertThatThrownBy(() -> mountedAgain.inodes().rename(Inodes.ROOT, "a", c, "a", true))
        .hasMessageContaining("EINVAL");
    long b = mountedAgain.stat("/a/b").inode();
    mountedAgain.inodes().rename(b, "c", Inodes.ROOT, "c", true);
    mountedAgain.inodes().rename(Inodes.ROOT, "a", c, "a", true);
    assertThat(mountedAgain.exists("/c/a/b")).isTrue();
  }

  @Test
  void replacedFileReferencedAtACrashIsFreedByTheNextMount() throws IOException {
    write(fs, "/f", 0, 1, 16384);
    write(fs, "/g", 0, 2, 16384);
    long f = inodes.lookup(Inodes.ROOT, "f").inode();
    fs.rename("/g", "/f");
    assertThat(inodes.stat(f).links()).isZero();
    PfsVolume after = writer(device.reopen(false));
    assertThatThrownBy(() -> after.inodes().stat(f)).hasMessageContaining("ESTALE");
    assertThat(after.space().files()).isEqualTo(2);
  }
}
