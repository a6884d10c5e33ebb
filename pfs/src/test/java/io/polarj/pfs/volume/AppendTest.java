package io.polarj.pfs.volume;

import static io.polarj.pfs.volume.TestMounts.NEW;
import static io.polarj.pfs.volume.TestMounts.formatted;
import static io.polarj.pfs.volume.TestMounts.lock;
import static io.polarj.pfs.volume.TestMounts.read;
import static io.polarj.pfs.volume.TestMounts.reader;
import static io.polarj.pfs.volume.TestMounts.writer;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.pfs.device.MemoryVolumeDevice;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.file.PolarFile;
import io.polarj.pfs.volume.format.Anchor;
import io.polarj.pfs.volume.format.VolumeLayout;
import io.polarj.pfs.volume.fsck.Fsck;
import io.polarj.platform.clock.SystemClock;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A small append writes its data and the journal concurrently (INV-JOURNAL-3). Tests the cases
 * where one of the writes is late, fails or is lost.
 */
final class AppendTest {
  private static final int JOURNAL_BYTES = 128 << 10;
  private static final MkfsOptions SMALL = new MkfsOptions(16384, JOURNAL_BYTES, 1024, false);

  private MemoryVolumeDevice device;
  private LoopedDevice looped;
  private PfsVolume fs;
  private PolarFile file;

  @BeforeEach
  void mount() throws IOException {
    device = formatted(16 << 20, SMALL);
    looped = new LoopedDevice(device, JOURNAL_BYTES);
    fs = writer(device, looped, SystemClock.INSTANCE);
    file = fs.open("/f", NEW);
    file.append(bytes('a', 4096)); // allocates the volume's first blocks
  }

  @AfterEach
  void unmount() throws IOException {
    looped.holds = offset -> false;
    if (looped.held != null) {
      looped.loop.execute(looped.held); // unmount would wait for a write that the test left held
    }
    if (!device.dead()) {
      fs.close();
    }
    looped.loop.shutdown();
  }

  private static MemorySegment bytes(char what, int count) {
    byte[] bytes = new byte[count];
    Arrays.fill(bytes, (byte) what);
    return MemorySegment.ofArray(bytes);
  }

  private static void assertHas(PfsVolume mount, String runs) throws IOException {
    byte[] found = read(mount, "/f");
    StringBuilder told = new StringBuilder();
    for (int at = 0; at < found.length; at++) {
      if (at == 0 || found[at] != found[at - 1]) {
        told.append(at).append((char) found[at]).append(' ');
      }
    }
    assertThat(told.append(found.length)).hasToString(runs);
  }

  /** Starts an append and returns once its data write is held and its journal write has started. */
  private Background appendHeld(char what, int count) {
    int before = looped.batches.get();
    looped.held = null;
    looped.holds = offset -> !looped.inJournal(offset);
    Background append = Background.start(() -> file.append(bytes(what, count)));
    Awaitility.await()
        .atMost(1, MINUTES)
        .pollInterval(Duration.ofMillis(1))
        .until(() -> looped.held != null && looped.batches.get() > before);
    return append;
  }

  private void releaseHeld(Background append) throws Exception {
    looped.loop.execute(looped.held);
    looped.held = null;
    append.join();
  }

  @Test
  void journalIsWrittenWhileTheDataIsInFlight() throws Exception {
    Background append = appendHeld('b', 5_000);
    Awaitility.await().atMost(1, MINUTES).until(() -> reader(device).stat("/f").size() == 9_096);
    assertThat(append.done()).isFalse();
    assertHas(reader(device), "0a 4096b 9096");
    releaseHeld(append);
    assertHas(fs, "0a 4096b 9096");
  }

  @Test
  void newWriterAppliesJournaledData() throws Exception {
    Background append = appendHeld('b', 5_000);
    Awaitility.await().atMost(1, MINUTES).until(() -> reader(device).stat("/f").size() == 9_096);
    MemoryVolumeDevice other = device.reopen(false);
    PfsVolume next = writer(other);
    assertHas(next, "0a 4096b 9096");
    lateWriteIsRefused(append);
    try (PolarFile same = next.open("/f", NEW)) {
      same.write(4096, bytes('c', 4096));
    }
    assertHas(writer(other.reopen(false)), "0a 4096c 8192b 9096");
  }

  @Test
  void overwriteAfterTakeoverSurvivesALostAnchor() throws Exception {
    Background append = appendHeld('b', 4096);
    MemoryVolumeDevice other = device.reopen(false);
    PolarFile same = writer(other).open("/f", NEW);
    same.write(4096, bytes('c', 4096));
    anchorSlot(newerAnchor()).fill((byte) 0);
    assertHas(writer(other.reopen(false)), "0a 4096c 8192");
    lateWriteIsRefused(append);
  }

  private MemorySegment anchorSlot(int slot) {
    long at = VolumeLayout.ANCHOR + (long) slot * VolumeLayout.SECTOR;
    return device.memory().asSlice(at, VolumeLayout.SECTOR);
  }

  private int newerAnchor() {
    long[] versions = new long[2];
    for (int slot = 0; slot < 2; slot++) {
      byte[] bytes = anchorSlot(slot).toArray(ValueLayout.JAVA_BYTE);
      versions[slot] = Anchor.decode(bytes, 7).version();
    }
    return versions[0] > versions[1] ? 0 : 1;
  }

  @Test
  void fsckAppliesJournaledData() throws Exception {
    Background append = appendHeld('b', 4096);
    Awaitility.await().atMost(1, MINUTES).until(() -> reader(device).stat("/f").size() == 8192);
    MemoryVolumeDevice other = device.reopen(false);
    assertThat(Fsck.verify(other, true).findings()).isEmpty();
    assertHas(PfsVolume.mountDamaged(other, SystemClock.INSTANCE, what -> {}), "0a 4096b 8192");
    Fsck.repair(other, lock(other), false);
    assertHas(reader(other), "0a 4096b 8192");
    lateWriteIsRefused(append);
  }

  private void lateWriteIsRefused(Background append) {
    looped.loop.execute(looped.held);
    looped.held = null;
    assertThatThrownBy(append::join).hasMessageContaining("fenced");
  }

  @Test
  void delayedDataSurvivesJournalWraparound() throws Exception {
    Background append = appendHeld('b', 4096);
    for (int i = 0; i < 100; i++) {
      fs.mkdir("/d" + i); // the ring has 32 sectors
    }
    assertThat(append.done()).isFalse();
    assertHas(writer(device.reopen(false)), "0a 4096b 8192");
    lateWriteIsRefused(append);
  }

  @Test
  void delayedDataSurvivesACrashAtAnyLaterWrite() throws Exception {
    for (int death = 0; death < 40; death++) { // the journal wraps around within these writes
      unmount();
      mount();
      Background append = appendHeld('b', 4096);
      looped.loop.submit(() -> {}).get(); // the batch was queued before this task
      device.dieAtWrite(death, 0);
      assertThatThrownBy(
              () -> {
                for (int i = 0; i < 60; i++) {
                  fs.mkdir("/d" + i);
                }
              })
          .isInstanceOf(IOException.class);
      assertHas(writer(device.reopen(false)), "0a 4096b 8192");
      lateWriteIsRefused(append);
    }
  }

  @Test
  void overwriteOfAppendedDataSurvives() throws Exception {
    releaseHeld(appendHeld('b', 4096));
    int batches = looped.batches.get();
    file.write(0, bytes('c', 4096));
    assertThat(looped.batches).as("for other sectors").hasValue(batches);
    PfsVolume reader = reader(device);
    file.write(4096, bytes('d', 4096));
    assertThat(looped.batches).as("the journal held this data").hasValue(batches + 1);
    assertHas(reader, "0c 4096d 8192");
    assertHas(writer(device.reopen(false)), "0c 4096d 8192");
  }

  @Test
  void asyncOverwriteOfAppendedDataSurvives() throws Exception {
    releaseHeld(appendHeld('b', 4096));
    try (Arena arena = Arena.ofShared()) {
      MemorySegment sector = arena.allocate(4096, 4096).fill((byte) 'd');
      CompletableFuture<IOException> written = new CompletableFuture<>();
      file.writeAsync(4096, sector, written::complete);
      assertThat(written.get()).isNull();
    }
    assertHas(writer(device.reopen(false)), "0a 4096d 8192");
  }

  @Test
  void partialOverwriteOfTheLastSectorSurvives() throws Exception {
    releaseHeld(appendHeld('b', 1_000));
    file.write(4_500, bytes('c', 100));
    assertHas(writer(device.reopen(false)), "0a 4096b 4500c 4600b 5096");
  }

  @Test
  void holesPunchedIntoNewDataSurvive() throws Exception {
    releaseHeld(appendHeld('b', 4096));
    file.punch(5_000, 100);
    assertHas(writer(device.reopen(false)), "0a 4096b 5000\0 5100b 8192");
  }

  @Test
  void asyncReadSeesJournaledData() throws Exception {
    Background append = appendHeld('b', 4096);
    Awaitility.await().atMost(1, MINUTES).until(() -> reader(device).stat("/f").size() == 8192);
    try (PolarFile seen = reader(device).open("/f", Set.of());
        Arena arena = Arena.ofShared()) {
      MemorySegment sector = arena.allocate(4096, 4096);
      CompletableFuture<IOException> done = new CompletableFuture<>();
      seen.readAsync(4096, sector, done::complete);
      assertThat(done.get()).isNull();
      assertThat(sector.mismatch(bytes('b', 4096))).isEqualTo(-1);
    }
    releaseHeld(append);
  }

  @Test
  void failedDataWriteRollsBackTheAppend() throws Exception {
    device.failNextWrite(new PfsException(Errno.ENOSPC, "a disk is full"));
    assertThatThrownBy(() -> file.append(bytes('b', 4096)))
        .isInstanceOfSatisfying(
            PfsException.class, e -> assertThat(e.errno()).isEqualTo(Errno.ENOSPC));
    assertHas(fs, "0a 4096");
    assertHas(reader(device), "0a 4096");
    file.append(bytes('c', 100));
    assertHas(writer(device.reopen(false)), "0a 4096c 4196");
  }

  @Test
  void otherFilesProceedWhileDataIsDelayed() throws Exception {
    Background append = appendHeld('b', 4096);
    try (PolarFile other = fs.open("/g", NEW)) {
      other.append(bytes('g', 100));
      other.write(0, bytes('h', 100));
    }
    assertThat(append.done()).isFalse();
    releaseHeld(append);
    assertThat(read(fs, "/g")).containsOnly('h');
  }

  @Test
  void deviceKnowsWhenTheCallerBlocks() throws IOException {
    MemorySegment sector = bytes('a', 4096);
    looped.waitedFor = false;
    file.write(0, sector);
    assertThat(looped.waitedFor).as("a write in place").isTrue();
    looped.waitedFor = false;
    file.append(sector);
    assertThat(looped.waitedFor).as("an append").isTrue();
    looped.waitedFor = false;
    file.read(0, sector);
    assertThat(looped.waitedFor).as("a read").isTrue();
  }
}
