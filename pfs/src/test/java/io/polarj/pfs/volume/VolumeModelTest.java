package io.polarj.pfs.volume;

import static io.polarj.pfs.volume.TestMounts.NEW;
import static io.polarj.pfs.volume.TestMounts.formatted;
import static io.polarj.pfs.volume.TestMounts.lock;
import static io.polarj.pfs.volume.TestMounts.read;
import static io.polarj.pfs.volume.TestMounts.reader;
import static io.polarj.pfs.volume.TestMounts.writer;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.pfs.device.MemoryVolumeDevice;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.FileStat;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.file.PolarFile;
import io.polarj.pfs.volume.fsck.Fsck;
import io.polarj.platform.random.RandomStream;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares random operations with an in-memory model, under write failures, crashes at any write,
 * and a following read-only mount, whose metadata each remount continues from if it can. Use {@code
 * -Dpolarj.seeds=N -Dpolarj.seed=FIRST} for other seeds.
 */
@Tag("heavy")
@Tag("nightly")
final class VolumeModelTest {
  private static final MkfsOptions SMALL = new MkfsOptions(16384, 64 << 10, 512, false);
  private static final int OPERATIONS = 400;
  private static final int FILE_BYTES = 120_000;

  /** Maps paths to contents, or to null for a directory. Hard links share one array. */
  private NavigableMap<String, byte[]> model = new TreeMap<>();

  private RandomStream random;
  private MemoryVolumeDevice device;
  private PfsVolume fs;
  private PfsVolume follower;
  private String tag;
  private boolean withLinks;

  private interface Operation {
    void run() throws IOException;
  }

  @Test
  void volumeMatchesTheModelAcrossCrashesAndRemounts() throws IOException {
    long first = Long.getLong("polarj.seed", 1);
    long count = Long.getLong("polarj.seeds", 12);
    int deaths = run(1009); // regression: an interrupted write exposed data beyond the file size
    withLinks = true;
    for (long seed = first; seed < first + count; seed++) {
      deaths += run(seed);
    }
    assertThat(deaths).as("crashes during an operation").isGreaterThan((int) count);
  }

  private int run(long seed) throws IOException {
    random = new RandomStream(seed);
    model = new TreeMap<>();
    device = formatted(6 << 20, SMALL);
    fs = writer(device);
    follower = reader(device);
    follower.prepareSuccessor();
    int deaths = 0;
    scheduleCrash();
    for (int i = 0; i < OPERATIONS; i++) {
      tag = "seed " + seed + " operation " + i;
      NavigableMap<String, byte[]> before = new TreeMap<>(model);
      String target = path();
      if (random.chance(0.1)) {
        device.failWriteAfter(
            random.nextInt(4), new IOException("storage is away"), random.chance(0.5));
      }
      try {
        operate(target);
        device.failWriteAfter(Long.MAX_VALUE, null, false);
      } catch (PfsException e) {
        device.failWriteAfter(Long.MAX_VALUE, null, false);
        if (device.dead()) {
          deaths++;
          NavigableMap<String, byte[]> after = model;
          remount();
          settle(before, after, target);
        } else if (e.errno() == Errno.EIO) {
          tag += " failed";
          device.dieAtWrite(Long.MAX_VALUE, 0); // reading retries the failed journal write
          settle(before, model, target);
          scheduleCrash();
        } else {
          tag += " refused with " + e.errno();
          model = before; // a refused operation must change nothing
          assertThat(e.errno())
              .as(tag + " " + e.getMessage())
              .isIn(
                  Errno.ENOSPC,
                  Errno.ENOENT,
                  Errno.EEXIST,
                  Errno.EISDIR,
                  Errno.ENOTDIR,
                  Errno.ENOTEMPTY,
                  Errno.EINVAL);
          compare(fs);
        }
      }
      compare(fs);
      if (i % (seed % 2 == 0 ? 2 : 25) == 0) {
        follower.refresh();
        compare(follower);
      }
    }
    device.dieAtWrite(Long.MAX_VALUE, 0);
    compare(fs);
    fs.close();
    assertThat(Fsck.verify(device.reopen(true), true).findings()).as(tag).isEmpty();
    return deaths;
  }

  private void remount() throws IOException {
    device = device.reopen(false);
    assertThat(Fsck.verify(device, false).findings()).as(tag + " after death").isEmpty();
    fs = follower.mountSuccessor(device, lock(device), 0);
    follower.prepareSuccessor();
    scheduleCrash();
  }

  private void scheduleCrash() {
    device.dieAtWrite(random.nextInt(150), random.nextInt(4));
  }

  private String path() {
    String[] directories = {"", "", "/d", "/d/e", "/g"};
    return directories[random.nextInt(directories.length)] + "/" + (char) ('a' + random.nextInt(8));
  }

  /** Updates the model first, so that both states are available after a crash. */
  private void operate(String target) throws IOException {
    byte[] old = model.get(target);
    boolean file = old != null;
    int kind = random.nextInt(20);
    tag += " kind " + kind + " of " + target;
    if (!file && kind < 12) {
      expect(target, new byte[0], () -> fs.open(target, NEW).close());
    } else if (!file && kind < 15) {
      String directory = random.chance(0.5) ? "/d" : random.chance(0.5) ? "/d/e" : "/g";
      boolean there = model.containsKey(directory);
      model.put(directory, null);
      fs.mkdir(directory);
      assertThat(there).as(tag).isFalse();
    } else if (!file) {
      String directory = random.chance(0.5) ? "/d/e" : "/g";
      model.remove(directory);
      fs.rmdir(directory);
    } else if (kind < 8) {
      int offset = random.nextInt(FILE_BYTES);
      byte[] bytes =
          bytes(random.chance(0.5) ? 4096 * (1 + random.nextInt(6)) : 1 + random.nextInt(9_000));
      int at = random.chance(0.5) ? offset / 4096 * 4096 : offset;
      byte[] now = Arrays.copyOf(old, Math.max(old.length, at + bytes.length));
      System.arraycopy(bytes, 0, now, at, bytes.length);
      change(target, now, opened -> opened.write(at, MemorySegment.ofArray(bytes)));
    } else if (kind < 10) {
      byte[] bytes = bytes(1 + random.nextInt(20_000));
      byte[] now = Arrays.copyOf(old, old.length + bytes.length);
      System.arraycopy(bytes, 0, now, old.length, bytes.length);
      change(target, now, opened -> opened.append(MemorySegment.ofArray(bytes)));
    } else if (kind < 12) {
      int size = random.nextInt(FILE_BYTES);
      change(target, Arrays.copyOf(old, size), opened -> opened.truncate(size));
    } else if (kind < 14) {
      int from = random.nextInt(FILE_BYTES);
      int length = random.nextInt(60_000);
      byte[] now = old.clone();
      Arrays.fill(now, Math.min(from, now.length), Math.min(from + length, now.length), (byte) 0);
      change(target, now, opened -> opened.punch(from, length));
    } else if (kind < 16) {
      int from = random.nextInt(FILE_BYTES);
      int length = random.nextInt(60_000);
      boolean keep = random.chance(0.5);
      byte[] now = keep ? old : Arrays.copyOf(old, Math.max(old.length, from + length));
      change(
          target,
          now,
          opened -> {
            if (keep) {
              opened.allocateKeepingSize(from, length);
            } else {
              opened.allocate(from, length);
            }
          });
    } else if (kind < 18) {
      String to = path();
      if (withLinks && random.chance(0.5)) {
        tag += " linked to " + to;
        model.put(to, old);
        fs.link(target, to);
        return;
      }
      if (model.get(to) != old) { // renaming between links of one file is a no-op
        model.remove(target);
        model.put(to, old);
      }
      fs.rename(target, to);
    } else {
      model.remove(target);
      if (random.chance(0.3)) {
        removeWhileOpen(target, old);
      } else {
        fs.unlink(target);
      }
    }
  }

  private void removeWhileOpen(String target, byte[] content) throws IOException {
    changeAllNames(content, Arrays.copyOf(content, content.length + 5_000));
    try (PolarFile open = fs.open(target, NEW)) {
      fs.unlink(target);
      byte[] back = new byte[content.length];
      open.read(0, MemorySegment.ofArray(back));
      assertThat(Arrays.equals(back, content)).as(tag).isTrue();
      open.append(MemorySegment.ofArray(new byte[5_000]));
    }
  }

  private byte[] bytes(int length) {
    byte[] bytes = new byte[length];
    Arrays.fill(bytes, (byte) (1 + random.nextInt(100)));
    return bytes;
  }

  private void expect(String path, byte[] content, Operation operation) throws IOException {
    model.put(path, content);
    operation.run();
  }

  private interface FileOperation {
    void on(PolarFile file) throws IOException;
  }

  private void changeAllNames(byte[] old, byte[] now) {
    model.replaceAll((path, content) -> content == old && old != null ? now : content);
  }

  private void change(String path, byte[] now, FileOperation operation) throws IOException {
    changeAllNames(model.get(path), now);
    try (PolarFile file = fs.open(path, NEW)) {
      operation.on(file);
    }
  }

  /**
   * Checks the state after a failure. The names must be those before or after the operation, each
   * byte of the target must be old or new, and all other files must be unchanged.
   */
  private void settle(
      NavigableMap<String, byte[]> before, NavigableMap<String, byte[]> after, String target)
      throws IOException {
    NavigableMap<String, byte[]> found = contents(fs);
    assertThat(found.keySet()).as(tag).isIn(before.keySet(), after.keySet());
    for (String path : found.keySet()) {
      byte[] now = found.get(path);
      byte[] old = before.get(path);
      byte[] next = after.get(path);
      boolean same = Arrays.equals(now, old) || Arrays.equals(now, next);
      if (!same) {
        assertThat(old).as(tag + " " + path).isSameAs(before.get(target));
        assertThat(now.length).as(tag).isIn(old.length, next.length);
        for (int i = 0; i < now.length; i++) {
          boolean allowed =
              (i < old.length && now[i] == old[i]) || (i < next.length && now[i] == next[i]);
          assertThat(allowed).as("%s byte %d of %s", tag, i, path).isTrue();
        }
      }
    }
    model = found;
  }

  private void compare(PfsVolume mount) throws IOException {
    NavigableMap<String, byte[]> found = contents(mount);
    assertThat(found.keySet()).as(tag).isEqualTo(model.keySet());
    for (String path : model.keySet()) {
      assertThat(Arrays.equals(found.get(path), model.get(path))).as(tag + " " + path).isTrue();
    }
  }

  private static NavigableMap<String, byte[]> contents(PfsVolume mount) throws IOException {
    NavigableMap<String, byte[]> found = new TreeMap<>();
    Map<Long, byte[]> files = new HashMap<>();
    List<String> open = new ArrayList<>(List.of(""));
    while (!open.isEmpty()) {
      String directory = open.removeLast();
      for (FileStat stat : mount.readdir(directory.isEmpty() ? "/" : directory)) {
        String path = directory + "/" + stat.name();
        if (stat.directory()) {
          found.put(path, null);
          open.add(path);
        } else {
          byte[] content = read(mount, path);
          byte[] first = files.putIfAbsent(stat.inode(), content);
          assertThat(first == null || Arrays.equals(first, content)).as(path).isTrue();
          found.put(path, first == null ? content : first);
        }
      }
    }
    return found;
  }
}
