package io.polarj.pfs.volume;

import static io.polarj.pfs.volume.TestMounts.NEW;
import static io.polarj.pfs.volume.TestMounts.write;
import static io.polarj.pfs.volume.TestMounts.writer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.pfs.device.MemoryVolumeDevice;
import io.polarj.pfs.file.Access;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.file.PolarFile;
import io.polarj.pfs.volume.format.MetadataObject;
import io.polarj.pfs.volume.format.SuperBlock;
import io.polarj.pfs.volume.format.VolumeLayout;
import io.polarj.platform.clock.SystemClock;
import io.polarj.platform.sim.SimScheduler;
import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares a small volume, built from a fixed history and clock, with the golden file {@code
 * volume-format-N.txt}.
 *
 * <p>Each line has an offset and the bytes of one 256-byte piece without trailing zeros. The
 * history produces every structure: superblocks, anchors, lock blocks, journal batches with and
 * without data, inodes with few and many extents, short and long names, and object 0.
 */
final class VolumeFormatTest {
  private static final int OLDEST_CHECKED_IN = 4;
  private static final long FIRST_SIZE = 4L << 20;
  private static final long SIZE = 5L << 20;
  private static final int BLOCK = 16384;
  private static final String LONG_NAME = "n".repeat(250);
  private static final MkfsOptions OPTIONS = new MkfsOptions(BLOCK, 64 << 10, 32, false);

  private final SimScheduler scheduler = new SimScheduler(1);

  @Test
  void writtenBytesMatchTheGoldenFile() throws Exception {
    String file = "volume-format-" + SuperBlock.FORMAT + ".txt";
    List<String> written = describe(history());
    Path made = Files.write(Path.of("target", file), written);
    List<String> known = checkedIn(file);
    assertThat(written)
        .as(
            """
            The bytes on a volume no longer match format %d.
            If this is unintended, revert it: existing volumes would become unreadable.
            Otherwise raise SuperBlock.FORMAT, keep reading the older formats, describe the new one
            in docs/internals/DATA_ON_DISK.md, and add %s, written just now, to src/test/resources.
            The format may keep its number only if older releases handle the new bytes correctly.
            """,
            SuperBlock.FORMAT, made)
        .isEqualTo(known);
  }

  @ParameterizedTest
  @MethodSource("formats")
  void volumesOfEveryFormatAreRead(int format) throws Exception {
    MemoryVolumeDevice device = new MemoryVolumeDevice(SIZE);
    for (String line : checkedIn("volume-format-" + format + ".txt")) {
      String[] parts = line.split(" ", -1);
      byte[] bytes = HexFormat.of().parseHex(parts[1]);
      MemorySegment.copy(
          MemorySegment.ofArray(bytes), 0, device.memory(), Long.parseLong(parts[0]), bytes.length);
    }
    check(writer(device, scheduler));
  }

  @Test
  void newerFormatIsNeitherMountedNorReformatted() throws Exception {
    MemoryVolumeDevice device = new MemoryVolumeDevice(SIZE);
    Mkfs.run(device, OPTIONS, 7, 1000);
    int later = SuperBlock.FORMAT + 1;
    VolumeLayout layout = VolumeLayout.of(BLOCK, OPTIONS.journalBytes(), OPTIONS.objects());
    byte[] superBlock = new SuperBlock(later, 7, SIZE, layout).encode();
    for (long at : new long[] {VolumeLayout.SUPERBLOCK, VolumeLayout.SUPERBLOCK_COPY}) {
      device.memory().asSlice(at, superBlock.length).copyFrom(MemorySegment.ofArray(superBlock));
    }
    assertThat(Mkfs.formatted(device)).isTrue();
    assertThatThrownBy(() -> Mkfs.run(device, OPTIONS, 8, 1000))
        .isInstanceOfSatisfying(
            PfsException.class, e -> assertThat(e.errno()).isEqualTo(Errno.EEXIST));
    assertThatThrownBy(() -> PfsVolume.mountReadOnly(device, SystemClock.INSTANCE))
        .isInstanceOfSatisfying(
            PfsException.class, e -> assertThat(e.errno()).isEqualTo(Errno.ENOTSUP))
        .hasMessageContaining("the volume has format " + later);
  }

  static IntStream formats() {
    return IntStream.rangeClosed(OLDEST_CHECKED_IN, SuperBlock.FORMAT);
  }

  private static List<String> checkedIn(String file) throws IOException {
    try (InputStream in = VolumeFormatTest.class.getResourceAsStream("/" + file)) {
      return in == null
          ? List.of()
          : new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    }
  }

  /** Uses two mounts. The second one checkpoints the slots and adds journal batches. */
  private MemoryVolumeDevice history() throws IOException {
    MemoryVolumeDevice device = new MemoryVolumeDevice(FIRST_SIZE, SIZE);
    Mkfs.run(device, OPTIONS, 7, 1000);
    PfsVolume first = writer(device, scheduler);
    device.grow();
    first.grow();
    first.mkdir("/directory", new Access(040750, 1, 2));
    write(first, "/directory/" + LONG_NAME, 0, 0x11, 5000);
    for (int i = 0; i < 16; i++) { // more extents than fit in an inode
      write(first, "/scattered", 2L * i * BLOCK, 0x20 + i, 10);
    }
    for (int i = 0; i < 20; i++) { // more files than the initial slots can hold
      first.open("/many" + i, NEW).close();
    }
    first.symlink("/link", "directory".getBytes(StandardCharsets.UTF_8), Access.ofLink(3, 4));
    MemoryVolumeDevice later = device.reopen(false);
    PfsVolume second = writer(later, scheduler);
    second.link("/scattered", "/directory/again");
    second.unlink("/many0");
    second.rename("/many1", "/directory/moved");
    try (PolarFile file = second.open("/directory/moved", NEW)) {
      file.allocate(0, 3 * BLOCK);
      later.failNextWrite(); // the journal gets the data and then the rollback
      assertThatThrownBy(() -> file.append(MemorySegment.ofArray(new byte[] {0x33})))
          .isInstanceOf(IOException.class);
    }
    return later;
  }

  private static void check(PfsVolume volume) throws IOException {
    assertThat(volume.volumeBytes()).isEqualTo(SIZE);
    assertThat(volume.readdir("/")).hasSize(21);
    assertThat(TestMounts.read(volume, "/directory/" + LONG_NAME)).hasSize(5000).containsOnly(0x11);
    byte[] scattered = TestMounts.read(volume, "/directory/again");
    for (int i = 0; i < 16; i++) {
      assertThat(scattered[2 * i * BLOCK + 9]).isEqualTo((byte) (0x20 + i));
    }
    assertThat(volume.stat("/scattered").links()).isEqualTo(2);
    assertThat(volume.stat("/directory").access()).isEqualTo(new Access(040750, 1, 2));
    assertThat(volume.stat("/link").access().isLink()).isTrue();
    assertThat(volume.stat("/directory/moved").size()).isEqualTo(3 * BLOCK);
  }

  private static List<String> describe(MemoryVolumeDevice device) {
    List<String> lines = new ArrayList<>();
    for (long at = 0; at < SIZE; at += MetadataObject.BYTES) {
      byte[] piece =
          device.memory().asSlice(at, MetadataObject.BYTES).toArray(ValueLayout.JAVA_BYTE);
      int length = piece.length;
      while (length > 0 && piece[length - 1] == 0) {
        length--;
      }
      if (length > 0) {
        lines.add(at + " " + HexFormat.of().formatHex(piece, 0, length));
      }
    }
    return lines;
  }
}
