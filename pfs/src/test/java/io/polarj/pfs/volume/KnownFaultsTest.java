package io.polarj.pfs.volume;

import static io.polarj.pfs.volume.TestMounts.NEW;
import static io.polarj.pfs.volume.TestMounts.formatted;
import static io.polarj.pfs.volume.TestMounts.lock;
import static io.polarj.pfs.volume.TestMounts.read;
import static io.polarj.pfs.volume.TestMounts.reader;
import static io.polarj.pfs.volume.TestMounts.write;
import static io.polarj.pfs.volume.TestMounts.writer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.polarj.pfs.device.MemoryVolumeDevice;
import io.polarj.pfs.file.Access;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.FileStat;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.file.PolarFile;
import io.polarj.pfs.volume.journal.JournalWriter;
import io.polarj.platform.clock.SystemClock;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Regression tests for bugs seen in another PolarFS implementation that no other test covers. */
final class KnownFaultsTest {
  private static final MkfsOptions OPTIONS = new MkfsOptions(16384, 64 << 10, 1024, false);
  private static final int BLOCK = 16384;

  /** The other implementation logs a journal error and reports success to the caller. */
  @Test
  void failedJournalWriteIsReportedAndRetriedFirst() throws IOException {
    MemoryVolumeDevice device = formatted(16 << 20, OPTIONS);
    PfsVolume fs = writer(device);
    fs.mkdir("/before");
    device.failNextWrite();
    assertThatThrownBy(() -> fs.mkdir("/failed")).isInstanceOf(IOException.class);
    assertThat(names(writer(device.reopen(false)))).containsExactly("before");

    MemoryVolumeDevice same = formatted(16 << 20, OPTIONS);
    PfsVolume survivor = writer(same);
    same.failNextWrite();
    assertThatThrownBy(() -> survivor.mkdir("/failed")).isInstanceOf(IOException.class);
    survivor.mkdir("/after");
    assertThat(names(writer(same.reopen(false)))).containsExactly("after", "failed");
  }

  /** INV-JOURNAL-2: a reader that has applied the batch would miss later additions to it. */
  @Test
  void failedButAppliedBatchIsRewrittenUnchanged() throws IOException {
    MemoryVolumeDevice device = formatted(16 << 20, OPTIONS);
    PfsVolume fs = writer(device);
    PfsVolume follower = reader(device);
    device.failWriteAfter(0, new IOException("the reply was lost"), true);
    assertThatThrownBy(() -> fs.mkdir("/a")).isInstanceOf(IOException.class);
    follower.refresh();
    assertThat(names(follower)).containsExactly("a");
    fs.mkdir("/b");
    follower.refresh();
    assertThat(names(follower)).containsExactly("a", "b");
  }

  private static List<String> names(PfsVolume mount) throws IOException {
    return mount.readdir("/").stream().map(FileStat::name).toList();
  }

  /** Programs using a FUSE mount see only EIO, so the log must explain it. */
  @Test
  void storageOutageIsLoggedOnce() throws IOException {
    Logger logger = (Logger) LoggerFactory.getLogger(JournalWriter.class);
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    logger.setLevel(Level.INFO);
    logger.addAppender(log);
    try {
      MemoryVolumeDevice device = formatted(16 << 20, OPTIONS);
      PfsVolume fs = writer(device);
      for (int i = 0; i < 3; i++) {
        device.failNextWrite(new PfsException(Errno.EIO, "the storage is away"));
        String path = "/failed" + i;
        assertThatThrownBy(() -> fs.mkdir(path)).hasMessageContaining("the storage is away");
      }
      fs.mkdir("/after");
    } finally {
      logger.detachAppender(log);
      logger.setLevel(null);
    }
    assertThat(log.list)
        .extracting(ILoggingEvent::getFormattedMessage)
        .satisfiesExactly(
            away -> assertThat(away).contains("not durable yet", "the storage is away"),
            back -> assertThat(back).isEqualTo("the volume is writable again"));
  }

  /** ENOSPC does not end the mount. */
  @Test
  void mountContinuesWhenSpaceIsAvailableAgain() throws IOException {
    MemoryVolumeDevice device = formatted(16 << 20, OPTIONS);
    PfsVolume fs = writer(device);
    device.failNextWrite(new PfsException(Errno.ENOSPC, "the disks are full"));
    assertThatThrownBy(() -> fs.mkdir("/full"))
        .isInstanceOfSatisfying(
            PfsException.class, e -> assertThat(e.errno()).isEqualTo(Errno.ENOSPC))
        .hasMessageContaining("the disks are full");
    write(fs, "/later", 0, 1, BLOCK);
    fs.close();
    assertThat(names(writer(device.reopen(false)))).containsExactly("full", "later");
  }

  private interface Step {
    void on(PfsVolume fs, PolarFile file) throws IOException;
  }

  private record Again(Step fails, Step findsItDone, Step check) {}

  /** A result may depend on a change that was reported to another caller as failed. */
  @Test
  void retryOfAFailedChangeReturnsOnlyOnceItIsDurable() throws IOException {
    Step allocates = (_, file) -> file.allocate(0, 4 * BLOCK);
    Step punches = (_, file) -> file.punch(0, BLOCK);
    for (Again again :
        List.of(
            new Again(
                allocates, allocates, (_, file) -> assertThat(file.size()).isEqualTo(4 * BLOCK)),
            new Again(
                punches,
                punches,
                (fs, _) -> assertThat(fs.extents("/f").getFirst().fileOffset()).isEqualTo(BLOCK)),
            new Again(
                (fs, _) -> fs.link("/f", "/g"),
                (fs, _) -> fs.rename("/f", "/g"),
                (fs, _) -> assertThat(names(fs)).containsExactly("f", "g")))) {
      MemoryVolumeDevice device = formatted(16 << 20, OPTIONS);
      PfsVolume fs = writer(device);
      write(fs, "/f", 0, 1, 2 * BLOCK);
      PolarFile file = fs.open("/f", NEW);
      device.failNextWrite();
      assertThatThrownBy(() -> again.fails.on(fs, file)).isInstanceOf(IOException.class);
      again.findsItDone.on(fs, file);
      PfsVolume next = writer(device.reopen(false));
      again.check.on(next, next.open("/f", NEW));
    }
  }

  private interface Use {
    void of(PolarFile file) throws IOException;
  }

  private static void use(PfsVolume fs, String path, Use use) throws IOException {
    try (PolarFile file = fs.open(path, NEW)) {
      use.of(file);
    }
  }

  /** Otherwise the space would leak until the next mount, or be allocated twice. */
  @Test
  void failedOperationsDoNotLeakSpace() throws IOException {
    MemoryVolumeDevice device = formatted(16 << 20, OPTIONS);
    PfsVolume fs = writer(device);
    long free = fs.space().freeBytes();
    device.failNextWrite();
    assertThatThrownBy(() -> fs.open("/created", NEW)).isInstanceOf(IOException.class);
    write(fs, "/created", 0, 1, 4 * BLOCK);
    device.failWriteAfter(1, new IOException("after its data"), false);
    assertThatThrownBy(() -> fs.symlink("/linked", new byte[] {'a'}, Access.UNSET))
        .isInstanceOf(IOException.class);
    write(fs, "/other", 0, 1, BLOCK);
    assertThat(names(writer(device.reopen(false)))).containsExactly("created", "linked", "other");

    MemoryVolumeDevice same = device.reopen(false);
    PfsVolume survivor = writer(same);
    same.failNextWrite();
    assertThatThrownBy(() -> survivor.open("/again", NEW)).isInstanceOf(IOException.class);
    write(survivor, "/again", 0, 1, 4 * BLOCK);
    for (String name : names(survivor)) {
      survivor.unlink("/" + name);
    }
    assertThat(survivor.space().freeBytes()).isEqualTo(free);
  }

  /** INV-PFS-3: the checkpoint failed to advance the high-water mark in the anchor. */
  @Test
  void blocksUsedAfterAFailedCheckpointAreZeroedOnReuse() throws IOException {
    MemoryVolumeDevice device = formatted(16 << 20, OPTIONS);
    PfsVolume fs = PfsVolume.mountReadWrite(device, lock(device), SystemClock.INSTANCE);
    PolarFile secret = fs.open("/secret", NEW);
    device.failNextWrite();
    assertThatThrownBy(() -> secret.allocate(0, 4 * BLOCK)).isInstanceOf(IOException.class);
    write(fs, "/secret", 0, 7, 4 * BLOCK);
    secret.close();
    fs.unlink("/secret");
    PfsVolume next = writer(device.reopen(false));
    use(next, "/new", file -> file.allocate(0, 8 * BLOCK));
    assertThat(read(next, "/new")).containsOnly(0);
  }

  /**
   * The other implementation truncates a large file in separate steps, which a crash can interrupt.
   */
  @Test
  void truncationOfAFragmentedFileIsAtomic() throws IOException {
    boolean survived = false;
    for (int death = 0; !survived; death++) {
      MemoryVolumeDevice device = formatted(16 << 20, OPTIONS);
      PfsVolume fs = writer(device);
      int blocks = 20; // interleaved with another file, so each block is an extent
      for (int i = 0; i < blocks; i++) {
        write(fs, "/f", (long) i * BLOCK, 1, BLOCK);
        write(fs, "/other", (long) i * BLOCK, 2, BLOCK);
      }
      assertThat(fs.extents("/f")).hasSize(blocks);
      device.dieAtWrite(death / 2, death % 2); // tear the last write after zero or one sector
      try (PolarFile file = fs.open("/f", NEW)) {
        file.truncate(100);
        survived = true;
      } catch (IOException e) {
        assertThat(device.dead()).isTrue();
      }
      byte[] content = read(writer(device.reopen(false)), "/f");
      assertThat(content).containsOnly(1);
      if (survived) {
        assertThat(content).hasSize(100);
      } else {
        assertThat(content.length).isIn(100, blocks * BLOCK);
      }
    }
  }

  /** The other implementation reads the journal head on every call of a read-only mount. */
  @Test
  void readOnlyMountReadsNoMoreThanTheWriter() throws IOException {
    MemoryVolumeDevice device = formatted(16 << 20, OPTIONS);
    PfsVolume fs = writer(device);
    write(fs, "/f", 0, 1, 8 * BLOCK);
    MemoryVolumeDevice second = device.reopen(true);
    PfsVolume reader = PfsVolume.mountReadOnly(second, SystemClock.INSTANCE);
    try (PolarFile file = reader.open("/f", Set.of(OpenMode.READ));
        Arena arena = Arena.ofShared()) {
      long before = second.reads();
      for (int i = 0; i < 8; i++) {
        file.read((long) i * BLOCK, arena.allocate(BLOCK, 4096));
        reader.stat("/f");
      }
      assertThat(second.reads() - before).isEqualTo(8);
    }
  }
}
