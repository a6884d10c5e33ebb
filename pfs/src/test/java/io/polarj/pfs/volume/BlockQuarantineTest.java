package io.polarj.pfs.volume;

import static io.polarj.pfs.volume.TestMounts.formatted;
import static io.polarj.pfs.volume.TestMounts.write;
import static io.polarj.pfs.volume.TestMounts.writer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import io.polarj.pfs.device.MemoryVolumeDevice;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.file.PolarFile;
import io.polarj.platform.random.RandomStream;
import io.polarj.platform.sim.SimScheduler;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A read-only mount that has missed a change never reads another file's data (F2, INV-PFS-4). Runs
 * in virtual time.
 */
@Tag("slow")
final class BlockQuarantineTest {
  private static final MkfsOptions OPTIONS = new MkfsOptions(16384, 64 << 10, 256, false);
  private static final int BLOCK = 16384;
  private static final long MILLI = 1_000_000L;
  private static final long QUARANTINE = BlockQuarantine.QUARANTINE_NANOS + MILLI;

  private final SimScheduler scheduler = new SimScheduler(1);
  private MemoryVolumeDevice device;
  private MemoryVolumeDevice readersDevice;
  private PfsVolume writer;
  private PfsVolume reader;

  @BeforeEach
  void mountBoth() throws IOException {
    device = formatted(4 << 20, OPTIONS);
    writer = writer(device, scheduler);
    write(writer, "/a", 0, 1, BLOCK);
    readersDevice = device.reopen(true);
    reader = PfsVolume.mountReadOnly(readersDevice, scheduler.newLoop("reader", 0).clock());
  }

  private void advance(long nanos) {
    scheduler.runUntil(scheduler.nowNanos() + nanos);
  }

  private static PolarFile open(PfsVolume fs, String path) throws IOException {
    return fs.open(path, Set.of(OpenMode.READ));
  }

  private static int firstByte(PolarFile file) throws IOException {
    byte[] one = new byte[1];
    assertThat(file.read(0, MemorySegment.ofArray(one))).isEqualTo(1);
    return one[0];
  }

  private static void fails(Errno errno, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            PfsException.class, e -> assertThat(e.errno()).as(e.getMessage()).isEqualTo(errno));
  }

  /** Fills the free space, so that the next allocation must use blocks freed later. */
  private void fill(PfsVolume fs, String path) throws IOException {
    write(fs, path, 0, 9, (int) fs.space().freeBytes());
  }

  private long blockOf(PfsVolume fs, String path) throws IOException {
    return fs.extents(path).getFirst().volumeOffset();
  }

  @Test
  void readerOfARemovedFileReadsItsBytesOrNothing() throws IOException {
    long block = blockOf(writer, "/a");
    try (PolarFile file = open(reader, "/a")) {
      writer.unlink("/a");
      write(writer, "/secret", 0, 42, BLOCK);
      assertThat(firstByte(file)).isEqualTo(1);
      advance(QUARANTINE);
      write(writer, "/next", 0, 43, BLOCK);
      assertThat(blockOf(writer, "/next")).as("the block is used again").isEqualTo(block);
      fails(Errno.ESTALE, () -> firstByte(file));
    }
  }

  @Test
  void replacedFileIsReadableOnlyDuringTheQuarantine() throws IOException {
    write(writer, "/b", 0, 2, BLOCK);
    reader.refresh();
    try (PolarFile file = open(reader, "/a")) {
      writer.rename("/b", "/a");
      advance(BlockQuarantine.TRUST_NANOS / 2);
      reader.refresh();
      try (PolarFile next = open(reader, "/a")) {
        assertThat(firstByte(next)).isEqualTo(2);
      }
      assertThat(file.size()).isEqualTo(BLOCK);
      assertThat(firstByte(file)).isEqualTo(1);
      assertThat(file.read(BLOCK, MemorySegment.ofArray(new byte[1]))).as("its end").isZero();
      advance(BlockQuarantine.TRUST_NANOS / 2);
      reader.refresh();
      fails(Errno.ESTALE, () -> firstByte(file));
      fails(Errno.ESTALE, file::size);
    }
  }

  @Test
  void noReadOfABusyMountWaitsForAPoll() throws IOException {
    List<Runnable> polls = new ArrayList<>();
    reader.pollEarlyOn(polls::add);
    try (PolarFile file = open(reader, "/a")) {
      for (int step = 0; step < 100; step++) {
        advance(100 * MILLI);
        long before = readersDevice.reads();
        assertThat(firstByte(file)).isEqualTo(1);
        assertThat(readersDevice.reads() - before).as("step %d", step).isEqualTo(1);
        assertThat(polls).hasSizeLessThan(2);
        if (step % 3 == 0 && !polls.isEmpty()) {
          polls.removeFirst().run();
        }
      }
    }
  }

  @Test
  void aLateEarlyPollDoesNotExposeReusedBlocks() throws IOException {
    List<Runnable> polls = new ArrayList<>();
    reader.pollEarlyOn(polls::add);
    try (PolarFile file = open(reader, "/a")) {
      writer.unlink("/a");
      advance(BlockQuarantine.TRUST_NANOS - MILLI);
      assertThat(firstByte(file)).isEqualTo(1);
      assertThat(polls).hasSize(1);
      advance(QUARANTINE - BlockQuarantine.TRUST_NANOS + MILLI);
      write(writer, "/next", 0, 43, BLOCK);
      fails(Errno.ESTALE, () -> firstByte(file));
    }
  }

  @Test
  void staleSizeIsNotReportedAsEndOfFile() throws IOException {
    try (PolarFile file = open(reader, "/a")) {
      write(writer, "/a", BLOCK, 1, BLOCK);
      writer.unlink("/a");
      for (int i = 0; i < 20; i++) {
        writer.mkdir("/" + i); // overwrites the journal records of the growth and the removal
      }
      assertThat(firstByte(file)).isEqualTo(1);
      fails(Errno.ESTALE, () -> file.read(BLOCK, MemorySegment.ofArray(new byte[1])));
      assertThat(firstByte(file)).isEqualTo(1);
    }
  }

  @Test
  void fileThatIsOpenedByAnOldNameShowsNoOtherFile() throws IOException {
    writer.unlink("/a");
    advance(QUARANTINE);
    write(writer, "/secret", 0, 42, BLOCK);
    try (PolarFile file = open(reader, "/a")) {
      fails(Errno.ESTALE, () -> firstByte(file));
    }
  }

  @Test
  void relocatedFileIsReadFromItsNewBlocks() throws IOException {
    try (PolarFile file = open(reader, "/a");
        Arena arena = Arena.ofShared()) {
      try (PolarFile same = writer.open("/a", TestMounts.NEW)) {
        same.truncate(0);
      }
      write(writer, "/a", 0, 2, BLOCK);
      advance(QUARANTINE);
      write(writer, "/secret", 0, 42, BLOCK);
      MemorySegment page = arena.allocate(4096, 4096);
      CompletableFuture<IOException> read = new CompletableFuture<>();
      file.readAsync(0, page, read::complete);
      assertThat(read.join()).isNull();
      assertThat(page.get(ValueLayout.JAVA_BYTE, 0)).isEqualTo((byte) 2);
      advance(QUARANTINE);
      assertThat(firstByte(file)).isEqualTo(2);
    }
  }

  @Test
  void readFailsIfItCannotBeValidated() throws IOException {
    try (PolarFile file = open(reader, "/a")) {
      advance(QUARANTINE);
      readersDevice.failReadAfter(1); // the data read succeeds and the journal read fails
      assertThatThrownBy(() -> firstByte(file))
          .isInstanceOf(PfsException.class)
          .hasMessageContaining("/a: its blocks may have been reused")
          .hasMessageContaining("this read failed");
      assertThat(firstByte(file)).isEqualTo(1);
    }
  }

  @Test
  void readSoonAfterAPollNeedsNoValidation() throws IOException {
    try (PolarFile file = open(reader, "/a")) {
      advance(QUARANTINE);
      reader.refresh();
      long before = readersDevice.reads();
      for (int i = 0; i < 100; i++) {
        firstByte(file);
      }
      assertThat(readersDevice.reads() - before).isEqualTo(100);
    }
  }

  @Test
  void fullVolumeWaitsForQuarantinedBlocks() throws Exception {
    fill(writer, "/full");
    long freedAt = scheduler.nowNanos();
    writer.unlink("/a");
    assertThat(device.discardedBytes()).isZero();
    fails(
        Errno.ENOSPC,
        () ->
            write(
                writer, "/two", 0, 5,
                2 * BLOCK)); // fails at once: the quarantined blocks are not enough
    CompletableFuture<Void> written =
        CompletableFuture.runAsync(
            () -> {
              try {
                write(writer, "/one", 0, 5, BLOCK);
              } catch (IOException e) {
                throw new java.io.UncheckedIOException(e);
              }
            },
            Thread::startVirtualThread);
    advance(QUARANTINE - 2 * MILLI);
    assertThat(written).isNotDone();
    assertThat(device.discardedBytes()).isZero();
    advance(3 * MILLI);
    written.join();
    assertThat(scheduler.nowNanos() - freedAt).isGreaterThanOrEqualTo(QUARANTINE - MILLI);
    assertThat(device.discardedBytes()).isEqualTo(BLOCK);
  }

  @Test
  void awaitQuarantineDrainsAllBlocks() throws Exception {
    writer.unlink("/a");
    Background waiting = Background.start(writer::awaitQuarantine);
    advance(QUARANTINE - 2 * MILLI);
    assertThat(waiting.done()).isFalse();
    assertThat(device.discardedBytes()).isZero();
    advance(2 * MILLI);
    waiting.join();
    assertThat(device.discardedBytes()).isEqualTo(BLOCK);
  }

  @Test
  void nextWriterDoesNotReuseRecentlyFreedBlocks() throws IOException {
    long block = blockOf(writer, "/a");
    try (PolarFile file = open(reader, "/a")) {
      writer.unlink("/a");
      device = device.reopen(false);
      PfsVolume next = writer(device, scheduler); // the previous writer crashed
      write(next, "/secret", 0, 42, BLOCK); // does not wait: never-used blocks are available
      assertThat(firstByte(file)).isEqualTo(1);
      assertThat(device.discardedBytes()).isZero();
      advance(QUARANTINE);
      assertThat(device.discardedBytes()).as("its space is released").isPositive();
      write(next, "/next", 0, 43, BLOCK);
      assertThat(blockOf(next, "/next")).isEqualTo(block);
      fails(Errno.ESTALE, () -> firstByte(file));
    }
  }

  /** Each file is filled with its own value, apart from zeros. */
  @Test
  void readerWithoutNotificationsNeverReadsAnotherFile() throws IOException {
    RandomStream random = new RandomStream(5);
    Map<Long, Integer> valueOf = new HashMap<>();
    valueOf.put(writer.stat("/a").inode(), 1);
    Map<Long, PolarFile> open = new HashMap<>();
    int stale = 0;
    int read = 0;
    for (int i = 0; i < 1000; i++) {
      String path = "/" + (char) ('a' + random.nextInt(8));
      if (!writer.exists(path)) {
        write(writer, path, 0, 1 + i % 120, BLOCK * (1 + random.nextInt(4)));
        valueOf.put(writer.stat(path).inode(), 1 + i % 120);
      } else if (random.chance(0.5)) {
        writer.unlink(path);
      } else {
        try (PolarFile file = writer.open(path, TestMounts.NEW)) {
          file.punch(0, BLOCK);
        }
        write(writer, path, 0, valueOf.get(writer.stat(path).inode()), BLOCK);
      }
      advance(random.nextLong(600 * MILLI));
      if (reader.exists(path) && !open.containsKey(reader.stat(path).inode())) {
        open.put(reader.stat(path).inode(), open(reader, path));
      }
      for (long inode : List.copyOf(open.keySet())) {
        byte[] bytes = new byte[BLOCK];
        try {
          open.get(inode).read(0, MemorySegment.ofArray(bytes));
          read++;
        } catch (PfsException e) {
          assertThat(e.errno()).isEqualTo(Errno.ESTALE);
          open.remove(inode).close();
          stale++;
        }
        int expected = valueOf.get(inode);
        for (byte one : bytes) {
          if (one != 0 && one != expected) {
            fail("operation %d: inode %d reads %d, not %d", i, inode, one, expected);
          }
        }
      }
    }
    assertThat(stale).isGreaterThan(100);
    assertThat(read).isGreaterThan(1000);
  }
}
