package io.polarj.engine.redo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.fault.FaultyFileSystem.HeldWrite;
import io.polarj.engine.fault.FullSnapshot;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Writes in flight complete in any order, fail, or are lost in a crash. */
final class BlockAppenderTest {
  private static final int FILE_BYTES = 3 << 19;
  private static final int BLOCK = RedoFormat.PAYLOAD_BYTES;

  private final List<HeldWrite> held = new ArrayList<>();
  private final List<RedoGroup> published = new ArrayList<>();
  private Random random = new Random(0);
  private FaultyFileSystem volume = new FaultyFileSystem();
  private LogAppender appender;
  private LogBuffer buffer;
  private long epoch;
  private boolean ordered;

  @BeforeEach
  void begin() throws IOException {
    open(new FileLog(volume, FILE_BYTES).beginAt(RedoFormat.FIRST_LSN));
    publish(BLOCK);
    appender.append(buffer);
    // A test's fault must not hit the thread that zero-fills the second file.
    appender.awaitAhead(FILE_BYTES - 1);
  }

  private void open(LogStore.Tail tail) throws IOException {
    volume.holdAsyncWrites(held::add);
    if (ordered) {
      volume.orderWrites();
    }
    appender = tail.append(++epoch);
    buffer = new LogBuffer(Arena.ofAuto(), 4 << 20, RedoFormat.position(tail.lsn()));
  }

  @AfterEach
  void close() {
    while (!held.isEmpty()) {
      finish(0, new IOException("crashed"));
    }
    if (appender != null) {
      appender.close();
    }
  }

  private long publish(int length) {
    byte[] group = new byte[length];
    random.nextBytes(group);
    RedoGroup.seal(group, length);
    long position = buffer.reserve(length);
    buffer.publish(position, group, length);
    published.add(
        new RedoGroup(RedoFormat.lsn(position), RedoFormat.lsn(position + length), group));
    return published.getLast().endLsn();
  }

  private boolean commit(int length) {
    buffer.markAwaited(publish(length));
    return appender.appendAsync(buffer);
  }

  private void finish(int index, IOException error) {
    held.remove(index).finish().completed(error);
  }

  private static IOException noSpace() {
    return new PfsException(Errno.ENOSPC, "the disks are full");
  }

  @Test
  void aWriteIsDurableOnlyAfterAllEarlierOnes() {
    long before = appender.durableLsn();
    for (int i = 0; i < 5; i++) {
      assertThat(commit(BLOCK)).isEqualTo(i < 4);
    }
    finish(1, null);
    assertThat(appender.durableLsn()).isEqualTo(before);
    finish(0, null);
    assertThat(appender.durableLsn()).isEqualTo(published.get(2).endLsn());
  }

  @Test
  void onlyALastBlockThatIsAwaitedDelaysTheNextWrite() {
    buffer.markAwaited(publish(64));
    publish(BLOCK);
    assertThat(appender.appendAsync(buffer)).isTrue();
    assertThat(commit(64)).isTrue();
    assertThat(commit(64)).isFalse();
    assertThat(held).extracting(HeldWrite::offset).containsExactly(4096L, 8192L);
  }

  @Test
  void orderedWritesShareTheirLastBlockButNeverWithAPlainWrite() {
    assertThat(commit(64)).isTrue();
    volume.orderWrites();
    assertThat(commit(64)).isFalse();
    finish(0, null);
    assertThat(appender.appendAsync(buffer)).isTrue();

    buffer.markAwaited(publish(64));
    while (!appender.appendAsync(buffer)) {
      assertThat(appender.inFlight()).isTrue(); // The spacing ends by itself.
    }
    assertThat(held).extracting(HeldWrite::offset).containsExactly(4096L, 4096L);
    finish(0, null);
    assertThat(appender.durableLsn()).isEqualTo(published.get(2).endLsn());
  }

  @Test
  void aWriteThatJoinsJustAfterTheLastOneHasFailedIsNotDurable() {
    WritesInFlight writes = new WritesInFlight(0);
    writes.add(1, () -> {}).completed(noSpace());
    writes.add(2, () -> {}).completed(null);
    assertThat(writes.durableLsn()).isZero();
  }

  @Test
  void redoThatNoThreadAwaitsNeedsABlockingWrite() throws IOException {
    long lsn = publish(2 * BLOCK);
    assertThat(appender.appendAsync(buffer)).isFalse();
    assertThat(appender.append(buffer)).isTrue();
    assertThat(appender.durableLsn()).isEqualTo(lsn);
  }

  @Test
  void aFileThatNeedsASyncIsNotWrittenAsynchronously() {
    volume.holdAsyncWrites(null);
    assertThat(commit(64)).isFalse();
  }

  @Test
  void aFailedWriteIsReportedBeforeItIsRepeated() throws IOException {
    long before = appender.durableLsn();
    commit(BLOCK);
    commit(BLOCK);
    finish(0, noSpace());
    assertThat(commit(BLOCK)).isFalse();
    finish(0, null);
    assertThat(appender.appendAsync(buffer)).isFalse();
    assertThatThrownBy(() -> appender.append(buffer)).hasMessageContaining("the disks are full");
    assertThat(appender.appendAsync(buffer)).isFalse();
    assertThat(appender.durableLsn()).isEqualTo(before);
    assertThat(appender.append(buffer)).isTrue();
    assertThat(appender.durableLsn()).isEqualTo(published.get(2).endLsn());
  }

  @Test
  void aLargeWriteIsNotFollowedByAProbe() {
    assertThat(commit(EmergencyRedo.PROBE_INTERVAL_BYTES)).isTrue();
    finish(0, null);
    assertThat(commit(BLOCK)).isTrue();
  }

  @Test
  void smallAsynchronousWritesStopForAProbeOfTheDisks() throws IOException {
    while (commit(BLOCK)) {
      finish(0, null);
      assertThat(appender.durableLsn()).isLessThan(2L * EmergencyRedo.PROBE_INTERVAL_BYTES);
    }
    volume.underSnapshot(new FullSnapshot("/redo/", 1));
    assertThat(appender.append(buffer)).isTrue();
    assertThat(appender.outOfSpaceState().message()).contains("emergency blocks");
    volume.underSnapshot(null);
    assertThat(appender.append(buffer)).isFalse();
    assertThat(appender.outOfSpaceState().message()).isNull();
    assertThat(commit(BLOCK)).isTrue();
  }

  @Test
  void largeWritesNeedNoProbe() {
    for (int i = 0; i < 60; i++) {
      assertThat(commit(5 * BLOCK)).isTrue();
      finish(0, null);
    }
  }

  @Test
  void closeWaitsForTheWritesInFlight() throws Exception {
    commit(64);
    Thread closing = Thread.ofPlatform().daemon().start(appender::close);
    assertThat(closing.join(Duration.ofMillis(300))).isFalse();
    finish(0, null);
    closing.join();
    assertThat(appender.durableLsn()).isEqualTo(published.getLast().endLsn());
    appender = null;
  }

  static LongStream seeds() {
    return LongStream.range(0, Boolean.getBoolean("polarj.campaign") ? 1000 : 12);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void recoveryFindsAPrefixWithAllDurableRedo(long seed) throws IOException {
    random = new Random(seed);
    ordered = seed % 2 == 1;
    for (int crash = 0; crash < 5; crash++) {
      for (int step = 0; step < 200; step++) {
        step();
        checkWritesInFlight();
      }
      crashAndRecover();
    }
    buffer.markAwaited(publish(64));
    for (int step = 0; step < 10 && appender.append(buffer); step++) {
      if (ordered && !held.isEmpty()) {
        finish(0, null);
      }
      assertThat(held).isEmpty();
    }
    assertThat(appender.durableLsn()).isEqualTo(buffer.awaitedLsn());
  }

  private void step() {
    switch (random.nextInt(6)) {
      case 0, 1 -> publishRandomGroup();
      case 2 -> append();
      case 3 -> appender.appendAsync(buffer);
      default -> {
        if (!held.isEmpty()) {
          finish(
              ordered ? 0 : random.nextInt(held.size()),
              random.nextInt(15) == 0 ? noSpace() : null);
        }
        appender.appendAsync(buffer);
      }
    }
  }

  private void publishRandomGroup() {
    int length = 16 + 8 * random.nextInt(random.nextInt(40) == 0 ? 150_000 : 800);
    if (random.nextBoolean()) {
      length += BLOCK - (int) ((buffer.reserved() + length) % BLOCK);
    }
    if (buffer.isFree(buffer.reserved(), length)) {
      long lsn = publish(length);
      if (random.nextInt(3) > 0) {
        buffer.markAwaited(lsn);
      }
    }
  }

  private void append() {
    try {
      appender.append(buffer);
    } catch (IOException e) {
      assertThat(e).hasMessageContaining("the disks are full");
    }
  }

  private void checkWritesInFlight() {
    long durableBlock = appender.durableLsn() / RedoFormat.BLOCK_BYTES * RedoFormat.BLOCK_BYTES;
    long end = durableBlock % FILE_BYTES;
    for (HeldWrite write : held) {
      assertThat(write.path()).isEqualTo(RedoFormat.fileName(durableBlock / FILE_BYTES));
      assertThat(write.offset()).isGreaterThanOrEqualTo(end);
      end = write.offset() + write.length();
      assertThat(end - durableBlock % FILE_BYTES).isLessThanOrEqualTo(LogWriter.MAX_WRITE_BYTES);
      end -= ordered ? RedoFormat.BLOCK_BYTES : 0;
    }
  }

  private void crashAndRecover() throws IOException {
    long durableLsn = appender.durableLsn();
    close();
    volume = volume.afterPowerLoss(random);
    List<RedoGroup> found = new ArrayList<>();
    LogStore.Tail tail = new FileLog(volume, FILE_BYTES).recover(RedoFormat.FIRST_LSN, found::add);
    for (int i = 0; i < found.size(); i++) {
      assertThat(Arrays.equals(found.get(i).bytes(), published.get(i).bytes()))
          .as("group %d is the published one", i)
          .isTrue();
    }
    List<RedoGroup> lost = published.subList(found.size(), published.size());
    assertThat(lost).allMatch(group -> group.endLsn() > durableLsn);
    lost.clear();
    open(tail);
  }
}
