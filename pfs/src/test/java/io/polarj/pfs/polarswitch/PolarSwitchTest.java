package io.polarj.pfs.polarswitch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.file.SectorSet;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.Address;
import io.polarj.storage.protocol.RestoreCount;
import io.polarj.storage.protocol.SectorPatch;
import io.polarj.storage.protocol.Status;
import io.polarj.storage.protocol.WriteRequest;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class PolarSwitchTest {
  private static final int MIB = FakeChunkServers.CHUNK_BYTES;
  private static final SwitchSettings SETTINGS = SwitchSettings.DEFAULT;
  private final VirtualLoop loop = new VirtualLoop();
  private final FakeChunkServers servers = new FakeChunkServers(loop, 1);
  private final PolarSwitch device = open(SETTINGS);

  private PolarSwitch open(SwitchSettings settings) {
    CompletableFuture<PolarSwitch> opened =
        PolarSwitch.open(
            loop, servers, servers.routeSource(), FakeChunkServers.VOLUME, 1, 77, settings);
    assertThat(loop.runUntil(100, opened::isDone)).isTrue();
    return opened.join();
  }

  /** Records the completion of a request. */
  private static final class Outcome {
    boolean done;
    IOException error;

    void completed(IOException e) {
      assertThat(done).as("completed once").isFalse();
      done = true;
      error = e;
    }

    Errno errno() {
      assertThat(done).isTrue();
      assertThat(error).isInstanceOf(PfsException.class);
      return ((PfsException) error).errno();
    }
  }

  private Outcome write(long offset, MemorySegment source) {
    Outcome outcome = new Outcome();
    device.write(offset, source, outcome::completed);
    return outcome;
  }

  private Outcome read(long offset, MemorySegment target) {
    Outcome outcome = new Outcome();
    device.read(offset, target, outcome::completed);
    return outcome;
  }

  private void succeeds(Outcome outcome, long withinMillis) {
    assertThat(loop.runUntil(withinMillis, () -> outcome.done)).as("done in time").isTrue();
    assertThat(outcome.error).isNull();
  }

  private static MemorySegment filled(int bytes, int value) {
    return Arena.ofAuto().allocate(bytes, 4096).fill((byte) value);
  }

  private List<WriteRequest> writesReceived() {
    return servers.received.stream()
        .filter(WriteRequest.class::isInstance)
        .map(WriteRequest.class::cast)
        .toList();
  }

  @Test
  void requestIsSplitAtChunkBoundaries() {
    MemorySegment source = filled(3 * MIB, 0);
    for (long i = 0; i < source.byteSize(); i += 4096) {
      source.set(ValueLayout.JAVA_INT, i, (int) (i / 4096) + 1);
    }
    succeeds(write(MIB / 2, source), 100);
    assertThat(writesReceived()).hasSize(4);
    MemorySegment target = filled(3 * MIB, 9);
    succeeds(read(MIB / 2, target), 100);
    assertThat(target.mismatch(source)).isEqualTo(-1);
    assertThat(servers.bytes(0, 4096)).containsOnly(0);
  }

  @Test
  void largeWritesAreSplitIntoBlocksWhileTheDisksAreContended() {
    MemorySegment source = filled(160 << 10, 0);
    for (int at = 0; at < source.byteSize(); at += 4096) {
      source.set(ValueLayout.JAVA_INT, at, at + 1);
    }
    servers.contended = true;
    succeeds(write(0, filled(4096, 1)), 100);
    succeeds(write(16 << 10, source), 100);
    assertThat(writesReceived()).map(each -> each.length() >> 10).containsExactly(4, 48, 64, 48);
    assertThat(servers.bytes(16 << 10, 160 << 10)).isEqualTo(source.toArray(ValueLayout.JAVA_BYTE));

    servers.contended = false;
    for (int i = 0; i < 30; i++) {
      succeeds(write(16 << 10, source), 100);
    }
    assertThat(writesReceived().getLast().length()).isEqualTo(160 << 10);
  }

  @Test
  void noPatchIsSentBelowItsFormatLevel() {
    writeAcrossChunks(filled(32768, 0));
    device.allowFormats(FormatLevel.V0_3);
    writeAcrossChunks(filled(32768, 0));
    assertThat(writesReceived()).hasSize(4).noneMatch(WriteRequest::patch);
  }

  @Test
  void refusedPatchIsSentWholeUnderItsSequenceNumber() {
    device.allowFormats(FormatLevel.V0_4);
    writeAcrossChunks(filled(32768, 5));
    assertThat(writesReceived())
        .filteredOn(WriteRequest::patch)
        .flatMap(write -> SectorPatch.decode(write.payload()).runs(write.offset()))
        .extracting(SectorPatch.Run::offset)
        .containsExactly(MIB - 16384L, 0L, 8192L);
    assertThat(writesReceived()).extracting(WriteRequest::sequence).containsExactly(1L, 1L, 1L, 1L);
    assertThat(servers.bytes(MIB - 16384, 32768)).containsOnly(5);
  }

  /** Changes sector 0 of a chunk's last page, and sectors 0 and 2 of the next chunk's first. */
  private void writeAcrossChunks(MemorySegment pages) {
    Outcome outcome = new Outcome();
    SectorSet unchanged = SectorSet.of(BitSet.valueOf(new long[] {0b1010_1110}));
    device.write(MIB - 16384, pages, unchanged, outcome::completed);
    succeeds(outcome, 100);
  }

  @Test
  void nextWriteCarriesTheSnapshotNumberOfTheLastReply() {
    servers.newestSnapshot = 7;
    Outcome second = new Outcome();
    device.write(
        0, filled(4096, 1), error -> device.write(MIB, filled(4096, 2), second::completed));
    succeeds(second, 100);
    assertThat(writesReceived()).extracting(WriteRequest::snapshot).containsExactly(0, 7);
    servers.newestSnapshot = 9;
    succeeds(read(0, Arena.ofAuto().allocate(4096, 4096)), 100);
    servers.newestSnapshot = 0; // a chunk that has not seen the snapshot yet
    succeeds(write(0, filled(4096, 3)), 100);
    succeeds(write(0, filled(4096, 4)), 100);
    assertThat(writesReceived()).extracting(WriteRequest::snapshot).containsExactly(0, 7, 9, 9);
  }

  @Test
  void readWaitsUntilItsChunkIsRestored() {
    int restore = RestoreCount.next(3);
    servers.newestSnapshot = 3;
    succeeds(read(0, filled(4096, 1)), 10);
    assertThat(device.restores()).isZero();
    servers.newestOfChunk.put(1, restore);
    succeeds(read(MIB, filled(4096, 1)), 10);
    assertThat(device.restores()).isEqualTo(1);
    Outcome first = read(0, filled(4096, 1));
    loop.run(2_000);
    assertThat(first.done).isFalse();
    servers.newestOfChunk.put(0, restore + 1);
    succeeds(first, 600);
    servers.newestOfChunk.put(3, 0); // created after the restore
    succeeds(read(3 * MIB, filled(4096, 1)), 10);
    Outcome never = read(2 * MIB, filled(4096, 1));
    loop.run(31_000);
    assertThat(never.errno()).isEqualTo(Errno.EAGAIN);
    assertThat(never.error).hasMessageContaining("is being restored to a snapshot, and chunk 1.2");
  }

  @Test
  void hintIsFollowedWithoutAPauseAndRemembered() {
    servers.leader = 3;
    servers.hint = 3;
    succeeds(write(0, filled(4096, 5)), 2);
    succeeds(write(4096, filled(4096, 6)), 2);
    assertThat(servers.receivers).containsExactly(1, 3, 3);
  }

  @Test
  void deadLeaderIsAbandonedAfterATimeout() {
    servers.down.add(1);
    servers.leader = 2;
    servers.hint = 1;
    succeeds(write(0, filled(4096, 5)), 1_500);
    assertThat(servers.bytes(0, 4096)).containsOnly(5);
    servers.receivers.clear();
    succeeds(write(4096, filled(4096, 5)), 2);
    assertThat(servers.receivers).containsExactly(2);
  }

  @Test
  void silentMemberIsNotAskedAgainWhileOthersElectALeader() {
    servers.down.add(1);
    servers.leader = 0;
    servers.hint = 1;
    Outcome outcome = write(0, filled(4096, 5));
    loop.run(800);
    assertThat(servers.receivers).containsOnlyOnce(1).contains(2, 3);
    servers.leader = 3;
    succeeds(outcome, 210);
  }

  @Test
  void otherChunksOfADeadLeaderDoNotWaitForATimeout() {
    servers.down.add(1);
    servers.leader = 2;
    succeeds(write(0, filled(4096, 5)), 500);
    succeeds(write(MIB, filled(4096, 5)), 2);
    assertThat(servers.receivers).containsExactly(1, 2, 2);
  }

  @Test
  void otherChunksReturnToALeaderThatMissedOneReply() {
    servers.repliesToDrop = 1;
    write(0, filled(4096, 5));
    loop.run(410);
    succeeds(write(MIB, filled(4096, 5)), 2);
  }

  @Test
  void longSearchForALeaderDoesNotLengthenLaterWaits() {
    servers.leader = 0;
    servers.hint = 0;
    Outcome outcome = write(0, filled(4096, 5));
    loop.run(2_000);
    servers.leader = 2;
    servers.hint = 2;
    servers.refuseAll = Status.BUSY;
    loop.run(110);
    servers.refuseAll = null;
    succeeds(outcome, 200);
  }

  @Test
  void discoveredLeaderIsUsedByPendingRequests() {
    servers.down.add(1);
    servers.leader = 2;
    servers.hint = 0;
    Outcome first = write(0, filled(4096, 5));
    loop.runUntil(300, () -> first.done);
    Outcome second = write(4096, filled(4096, 6)); // also sent to the dead node, 300 ms later
    succeeds(first, 300);
    succeeds(second, 10);
    assertThat(servers.bytes(4096, 4096)).containsOnly(6);
  }

  @Test
  void retriedWriteKeepsItsSequenceAndIsAppliedOnce() {
    servers.repliesToDrop = 2;
    servers.hint = 1;
    succeeds(write(0, filled(4096, 5)), 5_000);
    assertThat(writesReceived()).hasSizeGreaterThanOrEqualTo(2);
    assertThat(writesReceived()).extracting(WriteRequest::sequence).containsOnly(1L);
    assertThat(writesReceived()).extracting(WriteRequest::clientId).containsOnly(77L);
    assertThat(servers.writesApplied).isEqualTo(1);
  }

  @Test
  void sequencesArePerChunkAndReportTheOldestPending() {
    succeeds(write(0, filled(4096, 1)), 10);
    succeeds(write(MIB, filled(4096, 1)), 10);
    write(0, filled(4096, 2));
    succeeds(write(8192, filled(4096, 2)), 10);
    assertThat(writesReceived()).extracting(WriteRequest::sequence).containsExactly(1L, 1L, 2L, 3L);
    assertThat(writesReceived())
        .extracting(WriteRequest::oldestPending)
        .containsExactly(1L, 1L, 2L, 2L);
    assertThat(writesReceived()).extracting(WriteRequest::epoch).containsOnly(1L);
  }

  @Test
  void deposedWriterGetsEstaleForThisAndEveryLaterWriteButReadsContinue() {
    servers.newestEpoch = 2;
    Outcome first = write(0, filled(4096, 5));
    loop.run(50);
    assertThat(first.errno()).isEqualTo(Errno.ESTALE);
    assertThat(first.error).hasMessageEndingWith("epoch 1 is stale");
    int before = servers.received.size();
    Outcome second = write(0, filled(4096, 5));
    loop.run(50);
    assertThat(second.errno()).isEqualTo(Errno.ESTALE);
    assertThat(servers.received).hasSize(before);
    assertThat(servers.writesApplied).isZero();
    succeeds(read(0, filled(4096, 1)), 50);
  }

  @Test
  void writesFailedByARaisedEpochCompleteOnTheLoop() {
    servers.down.addAll(List.of(1, 2, 3));
    List<Boolean> completedOnLoop = new ArrayList<>();
    device.write(0, filled(4096, 5), error -> completedOnLoop.add(loop.inLoop()));
    loop.run(10);
    loop.runsInline = true;
    assertThat(device.raiseEpoch(2)).isCompleted();
    assertThat(completedOnLoop).containsExactly(true);
  }

  @Test
  void requestWithoutAMajorityFailsAtItsDeadlineAndNotBefore() {
    servers.down.addAll(List.of(1, 2, 3));
    Outcome outcome = write(0, filled(4096, 5));
    loop.run(29_900);
    assertThat(outcome.done).isFalse();
    loop.run(200);
    assertThat(outcome.errno()).isEqualTo(Errno.EIO);
    assertThat(outcome.error).hasMessageContaining("ChunkServers");
    assertThat(servers.received).hasSizeLessThan(60);
    loop.run(1_000);
    assertThat(loop.idle()).as("nothing ticks when nothing is in progress").isTrue();
  }

  @Test
  void waitForStorageStillFailsOnCorruptBlocks() {
    device.waitForStorage();
    servers.down.addAll(List.of(1, 2, 3));
    Outcome outcome = write(0, filled(4096, 5));
    loop.run(600_000);
    assertThat(outcome.done).isFalse();
    servers.down.clear();
    succeeds(outcome, 4_000);

    servers.refuseAll = Status.CORRUPT;
    Outcome damaged = read(0, filled(4096, 5));
    loop.run(29_900);
    assertThat(damaged.done).isFalse();
    loop.run(200);
    assertThat(damaged.errno()).isEqualTo(Errno.EIO);
  }

  @Test
  void waitNoLongerRestoresTheTimeout() {
    device.waitForStorage();
    servers.down.addAll(List.of(1, 2, 3));
    Outcome outcome = write(0, filled(4096, 5));
    loop.run(60_000);
    device.restoreTimeout();
    loop.run(29_900);
    assertThat(outcome.done).isFalse();
    loop.run(200);
    assertThat(outcome.errno()).isEqualTo(Errno.EIO);
  }

  @Test
  void abandonedWriteIsRejectedAfterANewerOne() {
    servers.down.addAll(List.of(1, 2, 3));
    Outcome lost = write(0, filled(4096, 5));
    loop.run(31_000);
    assertThat(lost.errno()).isEqualTo(Errno.EIO);
    WriteRequest late = writesReceived().getLast();
    servers.down.clear();
    succeeds(write(0, filled(4096, 6)), 2_000);
    assertThat(writesReceived().getLast().oldestPending()).isGreaterThan(late.sequence());
    servers.connect(new Address("node", servers.leader), (from, message) -> {}).send(late);
    loop.run(10);
    assertThat(servers.bytes(0, 4096)).containsOnly(6);
  }

  @Test
  void newWritesWaitWhileAnAbandonedWriteCouldBeApplied() {
    servers.down.add(1);
    Outcome older = write(0, filled(4096, 1));
    Outcome refused = write(4096, filled(4096, 2));
    loop.run(10);
    WriteRequest late = writesReceived().getLast();
    servers.down.clear();
    servers.refuseAt.put(0L, Status.BUSY);
    servers.refuseAt.put(4096L, Status.NO_SPACE);
    loop.run(1_000);
    assertThat(refused.errno()).isEqualTo(Errno.ENOSPC);
    servers.refuseAt.remove(4096L);
    Outcome newer = write(4096, filled(4096, 3));
    succeeds(write(MIB + 4096, filled(4096, 4)), 10);
    assertThat(newer.done).isFalse();
    servers.refuseAt.clear();
    succeeds(older, 600);
    succeeds(newer, 10);
    servers.connect(new Address("node", servers.leader), (from, message) -> {}).send(late);
    loop.run(10);
    assertThat(servers.bytes(4096, 4096)).containsOnly(3);
  }

  @Test
  void rejectedWriteWithNothingInFlightBlocksNothing() {
    servers.refuseAt.put(0L, Status.BUSY);
    servers.refuseAt.put(4096L, Status.NO_SPACE);
    Outcome older = write(0, filled(4096, 1));
    Outcome refused = write(4096, filled(4096, 2));
    loop.run(10);
    assertThat(refused.errno()).isEqualTo(Errno.ENOSPC);
    succeeds(write(8192, filled(4096, 3)), 10);
    assertThat(older.done).isFalse();
  }

  @Test
  void busyChunkIsRetriedWithBackoff() {
    servers.refuseAll = Status.BUSY;
    Outcome outcome = write(0, filled(4096, 5));
    loop.run(2_000);
    assertThat(outcome.done).isFalse();
    assertThat(servers.received).hasSizeBetween(6, 14);
    servers.refuseAll = null;
    succeeds(outcome, 600);
  }

  @Test
  void permanentFailuresMapToErrnos() {
    servers.refuseAll = Status.NO_SPACE;
    Outcome full = write(0, filled(4096, 5));
    loop.run(10);
    assertThat(full.errno()).isEqualTo(Errno.ENOSPC);
    servers.refuseAll = Status.INVALID;
    Outcome invalid = read(0, filled(4096, 5));
    loop.run(10);
    assertThat(invalid.errno()).isEqualTo(Errno.EINVAL);
    servers.refuseAll = Status.STALE_SEQUENCE;
    Outcome stale = write(0, filled(4096, 5));
    loop.run(10);
    assertThat(stale.errno()).isEqualTo(Errno.EIO);
  }

  @Test
  void otherFailuresAreRetried() {
    for (Status status :
        List.of(
            Status.IN_DOUBT,
            Status.NO_SUCH_CHUNK,
            Status.CORRUPT,
            Status.DISK_FAILED,
            Status.ERROR)) {
      servers.refuseAll = status;
      Outcome outcome = read(0, filled(4096, 5));
      loop.run(300);
      assertThat(outcome.done).as(status.name()).isFalse();
      servers.refuseAll = null;
      succeeds(outcome, 2_000);
    }
  }

  @Test
  void noMoreThanTheLimitIsInFlight() {
    PolarSwitch narrow = open(new SwitchSettings(4, 400, 3_200, 5, 500, 30_000));
    servers.maxDelayNanos = 1_000_000;
    int[] done = {0};
    for (int i = 0; i < 100; i++) {
      narrow.read(
          i * 4096L,
          filled(4096, 0),
          error -> {
            assertThat(error).isNull();
            done[0]++;
          });
    }
    assertThat(loop.runUntil(1_000, () -> done[0] == 100)).isTrue();
    assertThat(servers.maxWaiting).isLessThanOrEqualTo(4);
  }

  @Test
  void largeWritesInFlightStayWithinTheWindow() {
    List<Outcome> outcomes = new ArrayList<>();
    for (int i = 0; i < 40; i++) {
      outcomes.add(write(0, filled(MIB, i)));
    }
    outcomes.forEach(outcome -> succeeds(outcome, 1_000));
    assertThat(servers.maxWaiting).isEqualTo(SwitchCore.WINDOW_BYTES / MIB);
    assertThat(servers.bytes(0, MIB)).containsOnly(39);
  }

  @Test
  void stalledChunkThatFillsTheWindowDelaysNoOther() {
    servers.refuseAt.put(0L, Status.BUSY);
    for (int i = 0; i < 2 * SwitchCore.WINDOW_BYTES / MIB; i++) {
      write(0, filled(MIB, 1));
    }
    succeeds(write(MIB + 4096, filled(4096, 2)), 10);
  }

  @Test
  void readDoesNotQueueBehindWrites() {
    servers.refuseAt.put(0L, Status.BUSY);
    for (int i = 0; i <= SETTINGS.maxInFlight(); i++) {
      write(0, filled(4096, 1));
    }
    succeeds(read(8192, filled(4096, 0)), 10);
  }

  @Test
  void ioContinuesWithoutPolarCtrl() {
    servers.polarCtrlDead = true;
    servers.down.add(1);
    servers.leader = 2;
    servers.hint = 2;
    succeeds(write(0, filled(4096, 5)), 2_000);
    assertThat(servers.routeRequests).isGreaterThan(1);
    succeeds(read(0, filled(4096, 0)), 10);
  }

  @Test
  void lateReplyDoesNotTouchTheBufferOfAnAbandonedRead() {
    servers.maxDelayNanos = 1;
    MemorySegment target = filled(4096, 7);
    Outcome outcome = read(0, target);
    loop.run(0);
    device.close();
    loop.run(100);
    assertThat(outcome.errno()).isEqualTo(Errno.EBADF);
    assertThat(target.mismatch(filled(4096, 7))).isEqualTo(-1);
    Outcome later = read(0, target);
    loop.run(10);
    assertThat(later.errno()).isEqualTo(Errno.EBADF);
  }

  @Test
  void requestsFailWhenTheLoopHasEnded() {
    PolarSwitch left;
    try (ThreadLoop thread = ThreadLoop.start("switch")) {
      FakeChunkServers others = new FakeChunkServers(thread, 1);
      left =
          PolarSwitch.open(
                  thread, others, others.routeSource(), FakeChunkServers.VOLUME, 1, 79, SETTINGS)
              .join();
      left.close();
    }
    Outcome outcome = new Outcome();
    left.write(0, filled(4096, 1), outcome::completed);
    assertThat(outcome.errno()).isEqualTo(Errno.EBADF);
    assertThat(left.raiseEpoch(2)).isCompletedExceptionally();
  }

  @Test
  void unalignedHeapAndOutsideRequestsAreRefused() {
    assertThatThrownBy(() -> write(512, filled(4096, 1)))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> read(0, filled(4096, 1).asSlice(0, 100)))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> read(0, MemorySegment.ofArray(new byte[4096])))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("native");
    Outcome outside = read(device.size() - 4096, filled(8192, 1));
    loop.run(10);
    assertThat(outside.errno()).isEqualTo(Errno.EINVAL);
  }

  @Test
  void readOnlyDeviceRefusesWrites() {
    CompletableFuture<PolarSwitch> opened =
        PolarSwitch.openReadOnly(
            loop, servers, servers.routeSource(), FakeChunkServers.VOLUME, 78, SETTINGS);
    loop.runUntil(100, opened::isDone);
    Outcome outcome = new Outcome();
    opened.join().write(0, filled(4096, 1), outcome::completed);
    loop.run(10);
    assertThat(outcome.errno()).isEqualTo(Errno.EROFS);
    assertThat(opened.join().readOnly()).isTrue();
  }

  @Test
  void acknowledgedWritesAreReadBackOverABadNetworkAndChangingLeaders() {
    for (long seed = 1; seed <= 8; seed++) {
      new FaultyNetworkRun(seed).run();
    }
  }

  /**
   * Alternately writes and reads slots of the volume while messages are lost, duplicated and
   * reordered and the leader changes. Each read must return the last acknowledged write.
   */
  private static final class FaultyNetworkRun {
    private static final int SLOTS = 24;
    private static final int ROUNDS = 30;
    private final long seed;
    private final VirtualLoop loop = new VirtualLoop();
    private final FakeChunkServers servers;
    private final List<String> wrong = new ArrayList<>();
    private PolarSwitch device;
    private int finished;

    FaultyNetworkRun(long seed) {
      this.seed = seed;
      this.servers = new FakeChunkServers(loop, seed);
    }

    void run() {
      CompletableFuture<PolarSwitch> opened =
          PolarSwitch.open(
              loop,
              servers,
              servers.routeSource(),
              FakeChunkServers.VOLUME,
              1,
              99,
              new SwitchSettings(16, 50, 400, 5, 100, 600_000));
      loop.runUntil(100, opened::isDone);
      device = opened.join();
      servers.loss = 0.1;
      servers.duplication = 0.1;
      servers.maxDelayNanos = 60_000_000;
      changeLeader();
      for (int slot = 0; slot < SLOTS; slot++) {
        int mine = slot;
        loop.execute(() -> round(mine, 1));
      }
      boolean all = loop.runUntil(500_000, () -> finished == SLOTS);
      assertThat(wrong).as("seed %d", seed).isEmpty();
      assertThat(all).as("seed %d: all slots finished", seed).isTrue();
      assertThat(servers.writesApplied).as("seed %d", seed).isEqualTo(SLOTS * ROUNDS);
      assertThat(device.retries()).as("seed %d: faults were injected", seed).isPositive();
    }

    private void changeLeader() {
      servers.leader = 1 + servers.random.nextInt(3);
      servers.hint = servers.random.chance(0.7) ? servers.leader : servers.random.nextInt(4);
      if (finished < SLOTS) {
        loop.schedule(servers.random.nextLong(500_000_000L), this::changeLeader);
      }
    }

    private void round(int slot, int round) {
      if (round > ROUNDS) {
        finished++;
        return;
      }
      long offset = slot * 98_304L;
      MemorySegment source = filled(16_384, round);
      device.write(
          offset,
          source,
          error -> {
            note(slot, round, error);
            MemorySegment target = filled(16_384, 0);
            device.read(
                offset,
                target,
                readError -> {
                  note(slot, round, readError);
                  if (target.mismatch(source) != -1) {
                    wrong.add("slot " + slot + " round " + round + ": other bytes");
                  }
                  round(slot, round + 1);
                });
          });
    }

    private void note(int slot, int round, IOException error) {
      if (error != null) {
        wrong.add("slot " + slot + " round " + round + ": " + error);
      }
    }
  }
}
