package io.polarj.logstore.writer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.logstore.LogSettings;
import io.polarj.logstore.TestLog;
import io.polarj.logstore.node.LogNode;
import io.polarj.logstore.protocol.Batch;
import io.polarj.logstore.protocol.Grant;
import io.polarj.logstore.protocol.LogCodec;
import io.polarj.logstore.protocol.LogMessage.Hold;
import io.polarj.logstore.reader.LogReader;
import io.polarj.platform.net.Address;
import io.polarj.platform.random.RandomStream;
import io.polarj.platform.sim.SimDisk;
import io.polarj.platform.sim.SimDiskImage;
import io.polarj.platform.sim.SimFabric;
import io.polarj.platform.sim.SimLoop;
import io.polarj.platform.sim.SimNetwork;
import io.polarj.platform.sim.SimScheduler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Scripted histories of writers and six log nodes, in virtual time. */
class QuorumWriterTest {
  private static final long MILLIS = 1_000_000;
  private static final LogSettings SETTINGS =
      new LogSettings(1000, 4, 3000, 1 << 20, 1 << 20, 50 * MILLIS, 200 * MILLIS);

  private final SimScheduler scheduler = new SimScheduler(1);
  private final RandomStream random = new RandomStream(1);
  private final SimFabric fabric = new SimFabric(scheduler, random, List.of(new LogCodec()));
  private final Map<Long, SimDisk> disks = new HashMap<>();
  private final Map<Long, LogNode> nodes = new HashMap<>();
  private Grant grant = Grant.initial(TestLog.FIRST_LSN, TestLog.layout());

  private final class Primary implements QuorumWriter.Listener {
    final SimLoop loop = scheduler.newLoop("primary", 0);
    final Address address = new Address("primary", (int) grant.epoch());
    final QuorumWriter writer =
        new QuorumWriter(loop, fabric.network(loop, address), SETTINGS, grant, this);
    final Set<Stall> stalls = new HashSet<>();
    long recoveredLsn;
    String stopReason;

    void append(int bytes) {
      writer.append(writer.endLsn(), writer.endLsn() + bytes, new byte[bytes]);
    }

    /** Returns the time until the batch is durable. */
    long commit() {
      append(100);
      return runUntil(() -> writer.durableLsn() == writer.endLsn());
    }

    @Override
    public void recovered(long endLsn) {
      recoveredLsn = endLsn;
    }

    @Override
    public void progressed(long durableLsn) {
      assertThat(durableLsn).isLessThanOrEqualTo(writer.endLsn());
    }

    @Override
    public void stalled(Stall stall) {
      stalls.add(stall);
    }

    @Override
    public void stopped(String reason) {
      stopReason = reason;
    }
  }

  @BeforeEach
  void startNodes() {
    LongStream.rangeClosed(1, 6).forEach(this::startNode);
  }

  private void startNode(long id) {
    SimLoop loop = scheduler.newLoop("node", 0);
    SimDisk disk = new SimDisk(new SimDiskImage(8 << 20, random), loop, random);
    SimNetwork network = fabric.network(loop, TestLog.member(id).address());
    disks.put(id, disk);
    LogNode.format(
        disk,
        SETTINGS,
        id,
        error -> {
          assertThat(error).isNull();
          nodes.put(
              id,
              LogNode.open(
                  loop, network, disk, SETTINGS, id, failure -> assertThat(failure).isNull()));
          network.listen(TestLog.member(id).address(), nodes.get(id));
        });
    run(5);
  }

  private void run(long millis) {
    scheduler.runUntil(scheduler.nowNanos() + millis * MILLIS);
  }

  private long runUntil(BooleanSupplier condition) {
    long start = scheduler.nowNanos();
    while (!condition.getAsBoolean()) {
      assertThat(scheduler.step() && scheduler.nowNanos() - start < 5000 * MILLIS).isTrue();
    }
    return scheduler.nowNanos() - start;
  }

  private Primary newPrimary() {
    grant = grant.forNewWriter();
    Primary primary = new Primary();
    primary.writer.start();
    return primary;
  }

  private Primary recoveredPrimary() {
    Primary primary = newPrimary();
    runUntil(() -> primary.recoveredLsn != 0);
    return primary;
  }

  /** Heals the network, and then cuts the nodes off from the primary and from all other nodes. */
  private void isolate(Primary primary, long... ids) {
    fabric.unblockAll();
    for (long id : ids) {
      Address address = TestLog.member(id).address();
      fabric.block(primary.address, address);
      for (long other : nodes.keySet()) {
        fabric.block(address, TestLog.member(other).address());
        fabric.block(TestLog.member(other).address(), address);
      }
    }
  }

  private long completeLsn(long id) {
    return nodes.get(id).status().orElseThrow().completeLsn();
  }

  @Test
  void twoSlowNodesDelayNoCommit() {
    Primary primary = recoveredPrimary();
    disks.get(1L).latency(500 * MILLIS);
    disks.get(4L).latency(500 * MILLIS);
    for (int i = 0; i < 100; i++) {
      assertThat(primary.commit()).isLessThan(2 * MILLIS);
    }
  }

  @Test
  void threeCopiesAreNotDurableAndTheLeadIsBounded() {
    Primary primary = recoveredPrimary();
    isolate(primary, 1, 2, 3);
    while (primary.writer.hasRoom()) {
      primary.append(1000);
    }
    run(400);
    assertThat(completeLsn(4)).isEqualTo(TestLog.FIRST_LSN + SETTINGS.maxLeadBytes());
    assertThat(primary.writer.durableLsn()).isEqualTo(TestLog.FIRST_LSN);
    assertThat(primary.stalls).containsExactly(Stall.NO_WRITE_QUORUM);
    assertThatThrownBy(() -> primary.append(1)).hasMessageContaining("out of space");
    isolate(primary, 1, 2);
    runUntil(() -> primary.writer.durableLsn() == primary.writer.endLsn());
  }

  @Test
  void aBatchThatLeavesAGapOrIsTooLargeIsRefused() {
    Primary primary = recoveredPrimary();
    assertThatThrownBy(() -> primary.writer.append(40, 48, new byte[8]))
        .hasMessageContaining("the log ends at 32");
    assertThatThrownBy(() -> primary.append(1001)).hasMessageContaining("the limit is 1000");
  }

  @Test
  void recoveryTimeDoesNotDependOnTheRetainedRedo() {
    Primary old = recoveredPrimary();
    for (int i = 0; i < 500; i++) {
      old.commit();
    }
    old.loop.kill();
    Primary next = newPrimary();
    assertThat(runUntil(() -> next.recoveredLsn != 0)).isLessThan(5 * MILLIS);
    assertThat(next.recoveredLsn).isEqualTo(old.writer.durableLsn());
  }

  @Test
  void aFencedWriterCommitsNothingAndStops() {
    Primary old = recoveredPrimary();
    recoveredPrimary();
    old.append(100);
    runUntil(() -> old.stopReason != null);
    assertThat(old.stopReason).contains("has fenced epoch 1 with epoch 2");
    assertThat(old.writer.durableLsn()).isEqualTo(TestLog.FIRST_LSN);
  }

  @Test
  void aTailThatOneRecoveryHasCutIsNotChosenByTheNext() {
    Primary first = recoveredPrimary();
    first.commit();
    run(5);
    isolate(first, 2, 3, 4, 5, 6);
    first.append(100);
    runUntil(() -> completeLsn(1) == 232);
    first.loop.kill();
    Primary second = primaryWithout(1);
    runUntil(() -> second.recoveredLsn == 132);
    second.loop.kill();
    Primary third = primaryWithout(4, 5, 6);
    run(10);
    fabric.unblockAll();
    runUntil(() -> third.recoveredLsn != 0);
    assertThat(third.recoveredLsn).isEqualTo(132);
    assertThat(completeLsn(1)).isEqualTo(132);
  }

  @Test
  void threeSurvivorsRebuildAFourthCopyAndLoseNothing() {
    Primary old = recoveredPrimary();
    isolate(old, 5, 6);
    for (int i = 0; i < 20; i++) {
      old.commit();
    }
    old.loop.kill();
    LongStream.rangeClosed(1, 3).forEach(id -> nodes.get(id).close());
    fabric.unblockAll();
    Primary next = newPrimary();
    runUntil(() -> next.stalls.contains(Stall.RECOVERY_INCOMPLETE));
    startNode(7);
    grant = grant.withLayout(grant.layout().replace(TestLog.member(1), TestLog.member(7)));
    next.writer.advance(grant);
    runUntil(() -> next.recoveredLsn != 0);
    assertThat(next.recoveredLsn).isEqualTo(old.writer.durableLsn());
    next.commit();
    assertThat(completeLsn(7)).isEqualTo(next.writer.endLsn());
  }

  @Test
  void twoSurvivorsAreReportedAndRecoverNothing() {
    Primary primary = primaryWithout(1, 2, 3, 4);
    run(400);
    assertThat(primary.stalls).containsExactly(Stall.NO_READ_QUORUM);
    assertThat(primary.recoveredLsn).isZero();
  }

  @Test
  void theWriterPausesBeforeItsHistoryOutgrowsAView() {
    Primary primary = recoveredPrimary();
    while (primary.writer.hasRoom()) {
      primary.commit();
      grant = grant.renew();
      primary.writer.advance(grant);
    }
    assertThat(grant.epoch()).isEqualTo(QuorumWriter.MAX_RETAINED_EPOCHS + 1);
    runUntil(() -> primary.stalls.contains(Stall.TOO_MANY_EPOCHS));
    long lsn = primary.writer.durableLsn();
    for (long holder : grant.layout().holderIds()) {
      nodes.get(1L).onMessage(null, new Hold(1, holder, grant.epoch(), lsn, lsn));
    }
    runUntil(primary.writer::hasRoom);
  }

  @Test
  void aReaderStartsWithinABatchAndReturnsToTheNearestNode() {
    Primary primary = recoveredPrimary();
    SimLoop loop = scheduler.newLoop("reader", 0);
    Address address = new Address("reader", 1);
    List<Long> starts = new ArrayList<>();
    LogReader.Listener listener =
        new LogReader.Listener() {
          @Override
          public void batch(Batch batch) {
            starts.add(batch.startLsn());
          }

          @Override
          public void released(long startLsn) {
            throw new AssertionError("the log starts at " + startLsn);
          }
        };
    LogReader reader =
        new LogReader(
            loop,
            fabric.network(loop, address),
            SETTINGS,
            grant.layout().logNodes(),
            150,
            listener);
    fabric.block(address, TestLog.member(1).address());
    reader.resume();
    primary.commit();
    for (int i = 0; i < 80; i++) {
      primary.commit();
      runUntil(() -> reader.lsn() == primary.writer.endLsn());
      fabric.unblockAll();
    }
    run(5);
    LongStream.rangeClosed(2, 6).forEach(id -> fabric.block(address, TestLog.member(id).address()));
    primary.commit();
    assertThat(runUntil(() -> reader.lsn() == primary.writer.endLsn())).isLessThan(5 * MILLIS);
    assertThat(starts).isEqualTo(LongStream.range(0, 81).mapToObj(i -> 132 + 100 * i).toList());
  }

  private Primary primaryWithout(long... ids) {
    grant = grant.forNewWriter();
    Primary primary = new Primary();
    isolate(primary, ids);
    primary.writer.start();
    return primary;
  }
}
