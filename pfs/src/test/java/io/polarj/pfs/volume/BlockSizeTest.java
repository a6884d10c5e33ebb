package io.polarj.pfs.volume;

import static io.polarj.pfs.volume.TestMounts.NEW;
import static io.polarj.pfs.volume.TestMounts.read;
import static io.polarj.pfs.volume.TestMounts.reader;
import static io.polarj.pfs.volume.TestMounts.write;
import static io.polarj.pfs.volume.TestMounts.writer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.pfs.device.MemoryVolumeDevice;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.file.PolarFile;
import io.polarj.pfs.volume.fsck.Fsck;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks writing, reading, growth and fsck for each block size. */
final class BlockSizeTest {
  private static final int SIZE = 40 << 20;

  @ParameterizedTest
  @ValueSource(ints = {16 << 10, 64 << 10, 1 << 20, 4 << 20})
  void everythingWorksWithBlocksOf(int blockBytes) throws IOException {
    MemoryVolumeDevice device = new MemoryVolumeDevice(SIZE, SIZE + (16 << 20));
    Mkfs.run(device, MkfsOptions.forVolume(SIZE).withBlocksOf(blockBytes), 7, 1000);
    PfsVolume volume = writer(device);
    long before = volume.space().totalBytes();
    write(volume, "/small", 0, 1, 100);
    assertThat(volume.stat("/small").allocatedBytes()).isEqualTo(blockBytes);
    write(volume, "/f", 0, 2, blockBytes + 5000);
    write(volume, "/f", 3L * blockBytes - 700, 3, 1000);
    volume.unlink("/small");
    device.grow();
    volume.grow();
    assertThat(volume.space().totalBytes()).isEqualTo(before + (16 << 20));
    write(volume, "/again", blockBytes / 2, 4, 100);
    volume.close();
    assertThat(Fsck.verify(device.reopen(true), true).findings()).isEmpty();
    PfsVolume after = reader(device);
    byte[] content = read(after, "/f");
    assertThat(content).hasSize(3 * blockBytes + 300);
    assertThat(content[blockBytes + 4999]).isEqualTo((byte) 2);
    assertThat(content[blockBytes + 5000]).isZero();
    assertThat(content[3 * blockBytes]).isEqualTo((byte) 3);
    assertThat(read(after, "/again")).startsWith(new byte[blockBytes / 2]).endsWith(4, 4, 4);
  }

  @ParameterizedTest
  @ValueSource(ints = {16 << 10, 64 << 10, 4 << 20})
  void maximumFileSizeIsEnforced(int blockBytes) throws IOException {
    MemoryVolumeDevice device = new MemoryVolumeDevice(SIZE);
    Mkfs.run(device, MkfsOptions.forVolume(SIZE).withBlocksOf(blockBytes), 7, 1000);
    PfsVolume volume = writer(device);
    long max = (1L << 31) * blockBytes - blockBytes;
    MemorySegment bytes = MemorySegment.ofArray(new byte[] {1, 2, 3});
    try (PolarFile file = volume.open("/f", NEW)) {
      file.truncate(max);
      tooLarge(() -> file.append(bytes));
      tooLarge(() -> file.write(max - 2, bytes));
      tooLarge(() -> file.truncate(max + 1));
      tooLarge(() -> file.truncate(Long.MAX_VALUE));
      tooLarge(() -> file.allocate(max, 1));
      tooLarge(() -> file.allocateKeepingSize(max, 1));
      file.write(max - 3, bytes);
      byte[] end = new byte[5];
      assertThat(file.read(max - 4, MemorySegment.ofArray(end))).isEqualTo(4);
      assertThat(end).containsExactly(0, 1, 2, 3, 0);
      assertThat(file.read(max + 1, MemorySegment.ofArray(end))).isZero();
      assertThat(file.stat().allocatedBytes()).isEqualTo(blockBytes);
      file.punch(max - blockBytes, Long.MAX_VALUE - max);
      assertThat(file.stat().allocatedBytes()).isZero();
      assertThat(file.size()).isEqualTo(max);
    }
    volume.close();
    assertThat(Fsck.verify(device.reopen(true), true).findings()).isEmpty();
  }

  private static void tooLarge(ThrowingCallable change) {
    assertThatThrownBy(change)
        .isInstanceOfSatisfying(
            PfsException.class, e -> assertThat(e.errno()).isEqualTo(Errno.EFBIG))
        .hasMessageContaining("/f cannot extend to byte ");
  }

  @Test
  void volumeBeyondTheLastBlockNumberIsRefused() throws IOException {
    MkfsOptions options = MkfsOptions.forVolume(1L << 40).forAnyFiles(1L << 40);
    assertThat(Mkfs.layout(options, 128L << 40).dataOffset()).isLessThan(100 << 20);
    assertThatThrownBy(() -> Mkfs.layout(options, 129L << 40))
        .hasMessageContaining("at most 128 TiB");
  }

  @Test
  void allocationIsRetriedWhileTheHandlerGrowsTheVolume() throws IOException {
    MemoryVolumeDevice device = new MemoryVolumeDevice(SIZE, 2 * SIZE);
    Mkfs.run(device, MkfsOptions.forVolume(SIZE), 7, 1000);
    try (PfsVolume volume = writer(device);
        PolarFile file = volume.open("/f", NEW)) {
      volume.whenFull(_ -> device.grow());
      file.allocate(0, SIZE);
      assertThatThrownBy(() -> file.allocate(SIZE, SIZE))
          .hasMessageContaining("the volume is full");
    }
  }

  @Test
  void invalidBlockSizesAreRejected() {
    refused(48 << 10, Errno.EINVAL, "49152 is not a power of two");
    refused(8 << 10, Errno.EINVAL, "at least 16384");
    refused(16 << 20, Errno.ENOSPC, "4 blocks of 16777216");
  }

  private static void refused(int blockBytes, Errno errno, String why) {
    MkfsOptions options = MkfsOptions.forVolume(SIZE).withBlocksOf(blockBytes);
    assertThatThrownBy(() -> Mkfs.run(new MemoryVolumeDevice(SIZE), options, 7, 1000))
        .hasMessageContaining(why)
        .isInstanceOfSatisfying(PfsException.class, e -> assertThat(e.errno()).isEqualTo(errno));
  }
}
