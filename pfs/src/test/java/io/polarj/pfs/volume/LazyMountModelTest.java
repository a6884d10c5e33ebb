package io.polarj.pfs.volume;

import static io.polarj.pfs.volume.TestMounts.NEW;
import static io.polarj.pfs.volume.TestMounts.formatted;
import static io.polarj.pfs.volume.TestMounts.lock;
import static io.polarj.pfs.volume.TestMounts.read;
import static io.polarj.pfs.volume.TestMounts.reader;
import static io.polarj.pfs.volume.TestMounts.writer;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.pfs.device.DeviceIo;
import io.polarj.pfs.device.MemoryVolumeDevice;
import io.polarj.pfs.file.FileStat;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.file.PolarFile;
import io.polarj.pfs.volume.fsck.Fsck;
import io.polarj.pfs.volume.meta.Namespace;
import io.polarj.platform.random.RandomStream;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares mounts that have read few of their files with a model, under random operations, crashes
 * at any write and frequent checkpoints (INV-PFS-5).
 */
@NullMarked
final class LazyMountModelTest {
  private static final int BLOCK = 16384;
  private static final int EMPTY_FILES = 2500;
  private static final int NAMES = 120;
  private static final int OPERATIONS = 1200;
  private static final String LONG_NAME = "n".repeat(230);

  /** The first byte of each block, by path. Hard links share one array. */
  private final Map<String, byte[]> model = new HashMap<>();

  private MemoryVolumeDevice device =
      formatted(96 << 20, new MkfsOptions(BLOCK, 64 << 10, 4096, false));
  private PfsVolume writer = writer(device);
  private PfsVolume reader = reader(device);
  private RandomStream random = new RandomStream(0);

  LazyMountModelTest() throws IOException {}

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void mountsMatchTheModel(long seed) throws IOException {
    random = new RandomStream(seed);
    populate();
    for (int i = 0; i < OPERATIONS; i++) {
      if (random.chance(0.04)) {
        remount();
        assertThat(new VolumeLoader(new DeviceIo(device)).loadLazily().namespace().isComplete())
            .isFalse();
      }
      operate();
      compare(writer, path());
      compareReader();
    }
    for (PfsVolume mount : List.of(writer, reader)) {
      assertThat(mount.readdir("/data")).hasSize(EMPTY_FILES + namesIn("/data/").size());
      for (String path : model.keySet()) {
        compare(mount, path);
      }
    }
    writer.close();
    assertThat(Fsck.verify(device.reopen(true), true).findings()).isEmpty();
  }

  /** The slots of the files that change are scattered among those of the others. */
  private void populate() throws IOException {
    writer.mkdir("/data");
    writer.mkdir("/small");
    for (int i = 0; i < EMPTY_FILES; i++) {
      writer.open("/data/empty" + i, NEW).close();
      if (i % 8 == 0) {
        operate();
      }
    }
    remount();
  }

  private String path() {
    int number = random.nextInt(NAMES);
    return (number < 10 ? "/small/" : "/data/") + (number % 9 == 0 ? LONG_NAME : "f") + number;
  }

  private List<String> namesIn(String directory) {
    return model.keySet().stream()
        .filter(path -> path.startsWith(directory))
        .map(path -> path.substring(directory.length()))
        .toList();
  }

  private void operate() throws IOException {
    String path = path();
    String other = path();
    byte[] old = model.get(path);
    int kind = random.nextInt(10);
    if (old == null || kind < 3) {
      scatter(path, old == null ? new byte[0] : old);
    } else if (kind < 5) {
      int blocks = random.nextInt(old.length + 1);
      try (PolarFile file = writer.open(path, NEW)) {
        file.truncate((long) blocks * BLOCK);
      }
      replace(path, old, Arrays.copyOf(old, blocks));
    } else if (kind < 7 && model.get(other) != old) {
      writer.rename(path, other);
      model.remove(path);
      model.put(other, old);
    } else if (kind < 8 && !model.containsKey(other)) {
      writer.link(path, other);
      model.put(other, old);
    } else {
      if (random.chance(0.3)) {
        writer.open(path, NEW); // leaves an orphan to the next mount
      }
      writer.unlink(path);
      model.remove(path);
    }
  }

  /** Writes every other block, so that a file can have more extents than its inode holds. */
  private void scatter(String path, byte[] old) throws IOException {
    int writes = random.chance(0.25) ? 30 : 2;
    int first = random.nextInt(4);
    byte[] now = Arrays.copyOf(old, Math.max(old.length, first + 2 * writes - 1));
    try (PolarFile file = writer.open(path, NEW)) {
      for (int block = first; block < first + 2 * writes; block += 2) {
        byte[] bytes = new byte[BLOCK];
        now[block] = (byte) (1 + random.nextInt(100));
        Arrays.fill(bytes, now[block]);
        file.write((long) block * BLOCK, MemorySegment.ofArray(bytes));
      }
    }
    replace(path, old, now);
  }

  private void replace(String path, byte[] old, byte[] now) {
    model.replaceAll((_, content) -> content == old ? now : content);
    model.put(path, now);
  }

  /** The unmount completes, or crashes before or within its checkpoint. The reader succeeds. */
  private void remount() throws IOException {
    if (random.chance(0.3)) {
      writer.metadata().slotLoader().loadAll();
    }
    reader.prepareSuccessor();
    if (random.chance(0.3)) {
      reader.metadata().slotLoader().loadAll();
      reader.refresh();
    }
    device.dieAtWrite(random.chance(0.4) ? Long.MAX_VALUE : random.nextInt(12), random.nextInt(3));
    try {
      writer.close();
    } catch (PfsException e) {
      assertThat(device.dead()).as("%s", e).isTrue();
    }
    device = device.reopen(false);
    assertThat(Fsck.verify(device, false).findings()).isEmpty();
    writer = TestMounts.atNewestLevel(reader.mountSuccessor(device, lock(device), 0));
    reader = reader(device);
    Namespace whole = new VolumeLoader(new DeviceIo(device)).load().namespace();
    assertThat(whole.orphans()).isEmpty();
    for (PfsVolume mount : List.of(writer, reader)) {
      assertThat(mount.metadata().withReadLock(Namespace::usedBlocks))
          .isEqualTo(whole.usedBlocks());
      assertThat(mount.metadata().withReadLock(Namespace::files)).isEqualTo(whole.files());
    }
  }

  private void compareReader() throws IOException {
    if (random.chance(0.1) || reader.metadata().isComplete()) {
      reader = reader(device);
    }
    reader.refresh();
    compare(reader, path());
    assertThat(reader.space()).isEqualTo(writer.space());
    if (random.chance(0.02)) {
      for (PfsVolume mount : List.of(writer, reader)) {
        assertThat(mount.readdir("/small").stream().map(FileStat::name))
            .containsExactlyInAnyOrderElementsOf(namesIn("/small/"));
      }
    }
  }

  private void compare(PfsVolume mount, String path) throws IOException {
    byte[] expected = model.get(path);
    assertThat(mount.exists(path)).as(path).isEqualTo(expected != null);
    if (expected != null) {
      byte[] content = read(mount, path);
      byte[] firstBytes = new byte[content.length / BLOCK];
      for (int block = 0; block < firstBytes.length; block++) {
        firstBytes[block] = content[block * BLOCK];
      }
      assertThat(firstBytes).as(path).isEqualTo(expected);
    }
  }
}
