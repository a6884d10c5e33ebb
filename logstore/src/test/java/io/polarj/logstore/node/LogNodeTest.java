package io.polarj.logstore.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.logstore.LogSettings;
import io.polarj.logstore.TestLog;
import io.polarj.logstore.protocol.Batch;
import io.polarj.logstore.protocol.Grant;
import io.polarj.logstore.protocol.History;
import io.polarj.logstore.protocol.LogMessage.Adopt;
import io.polarj.logstore.protocol.LogMessage.Append;
import io.polarj.logstore.protocol.LogMessage.Commit;
import io.polarj.logstore.protocol.LogMessage.Fence;
import io.polarj.logstore.protocol.LogMessage.Hold;
import io.polarj.logstore.protocol.LogMessage.Inquire;
import io.polarj.logstore.protocol.LogMessage.Read;
import io.polarj.logstore.protocol.LogMessage.ReadReply;
import io.polarj.logstore.protocol.LogMessage.Status;
import io.polarj.logstore.protocol.NodeStatus;
import io.polarj.logstore.protocol.View;
import io.polarj.platform.disk.BlockDevice;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.Link;
import io.polarj.platform.net.Message;
import io.polarj.platform.random.RandomStream;
import io.polarj.platform.sim.SimDisk;
import io.polarj.platform.sim.SimDiskImage;
import io.polarj.platform.sim.SimFabric;
import io.polarj.platform.sim.SimLoop;
import io.polarj.platform.sim.SimNetwork;
import io.polarj.platform.sim.SimScheduler;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One log node, which the test drives as its writer and its reader. */
class LogNodeTest {
  private static final LogSettings SETTINGS =
      new LogSettings(9000, 2, 9000, 1 << 20, 0, 50_000_000, 100_000_000);
  private static final long ID = 1;
  private static final Grant GRANT = TestLog.firstGrant();
  private static final View VIEW = new View(GRANT, History.of(1, TestLog.FIRST_LSN));

  private final SimScheduler scheduler = new SimScheduler(1);
  private final RandomStream random = new RandomStream(1);
  private final SimFabric fabric = new SimFabric(scheduler, random, List.of());
  private final List<Message> replies = new ArrayList<>();
  private final Link link =
      new Link() {
        @Override
        public Address remote() {
          return new Address("test", 1);
        }

        @Override
        public void send(Message message) {
          replies.add(message);
        }
      };
  private SimDiskImage image;
  private SimLoop loop;
  private LogNode node;
  private IOException failure;

  @BeforeEach
  void startWithAnEmptyLog() {
    image = new SimDiskImage(LogNode.minDeviceBytes(SETTINGS), random);
    assertThat(format(SETTINGS)).isNull();
    restart(ID, SETTINGS);
    send(new Adopt(ID, VIEW));
  }

  private IOException format(LogSettings settings) {
    IOException[] result = {new IOException("not completed")};
    SimDisk disk = new SimDisk(image, scheduler.newLoop("format", 0), random);
    LogNode.format(disk, settings, ID, error -> result[0] = error);
    settle();
    return result[0];
  }

  private void restart(long id, LogSettings settings) {
    if (loop != null) {
      loop.kill();
    }
    image.crash();
    loop = scheduler.newLoop("node", 0);
    failure = null;
    SimNetwork network = fabric.network(loop, new Address("node", 1));
    node =
        LogNode.open(
            loop,
            network,
            new SimDisk(image, loop, random),
            settings,
            id,
            error -> failure = error);
    settle();
  }

  private void settle() {
    scheduler.runUntil(scheduler.nowNanos() + 10_000_000);
  }

  private void send(Message message) {
    if (!loop.dead()) {
      node.onMessage(link, message);
      settle();
    }
  }

  private long completeLsn() {
    return node.status().orElseThrow().completeLsn();
  }

  private long append(long lsn, int bytes) {
    send(new Append(ID, 1, lsn, TestLog.batch(1, lsn, bytes)));
    return lsn + bytes;
  }

  private void storedByAll(long epoch, long lsn) {
    GRANT.layout().holderIds().forEach(holder -> send(new Hold(ID, holder, epoch, lsn, lsn)));
  }

  private void assertReadable(long fromLsn, long toLsn) {
    send(new Commit(ID, 1, toLsn, false));
    for (long lsn = fromLsn; lsn < toLsn; ) {
      send(new Read(ID, 1, lsn));
      List<Batch> batches = ((ReadReply) replies.getLast()).batches();
      assertThat(batches).isNotEmpty();
      for (Batch batch : batches) {
        assertThat(batch.redo()).isEqualTo(TestLog.batch(1, lsn, batch.redo().length).redo());
        lsn = batch.endLsn();
      }
    }
  }

  @Test
  void aPowerLossAfterAnyIoKeepsWhatWasAcknowledged() {
    for (int request = 1; request <= 120; request++) {
      replies.clear();
      startWithAnEmptyLog();
      image.alarm(image.requests() + request, loop::kill);
      for (long lsn = TestLog.FIRST_LSN; !loop.dead(); ) {
        long start = lsn;
        lsn = append(start, 1 + random.nextInt(9000));
        storedByAll(1, start);
      }
      long acknowledged = ((Status) replies.getLast()).status().completeLsn();
      restart(ID, SETTINGS);
      assertThat(completeLsn())
          .as("after request %d", request)
          .isGreaterThanOrEqualTo(acknowledged);
      assertReadable(node.status().orElseThrow().startLsn(), completeLsn());
    }
    assertThat(scheduler.probes()).containsKeys("TORN_FRAME", "RING_WRAPPED");
  }

  @Test
  void batchesAfterAGapAreAcknowledgedOnlyWhenItCloses() {
    append(132, 100);
    assertThat(completeLsn()).isEqualTo(32);
    append(32, 100);
    assertThat(completeLsn()).isEqualTo(232);
  }

  @Test
  void aPromiseSurvivesARestartAndDamageToEitherCopyOfTheState() {
    for (int slot = 0; slot < 2; slot++) {
      send(new Fence(ID, 5 + slot));
      image.flipBit((long) slot * StateSlots.SLOT_BYTES + 30, 0);
      restart(ID, SETTINGS);
      append(32, 100);
      assertThat(node.status().orElseThrow().promisedEpoch()).isEqualTo(5 + slot);
      assertThat(completeLsn()).isEqualTo(32);
    }
  }

  @Test
  void aPromiseOrAViewIsReportedOnlyOnceItIsDurable() {
    View next = new View(GRANT.forNewWriter().forNewWriter(), VIEW.history().fork(3, 32));
    for (Message request : List.of(new Fence(ID, 2), new Adopt(ID, next))) {
      NodeStatus before = node.status().orElseThrow();
      replies.clear();
      node.onMessage(link, request);
      node.onMessage(link, new Inquire(ID));
      assertThat(replies).containsExactly(new Status(before));
      while (replies.size() < 2) {
        scheduler.step();
      }
      NodeStatus reported = node.status().orElseThrow();
      restart(ID, SETTINGS);
      assertThat(node.status()).contains(reported).isNotEqualTo(Optional.of(before));
    }
  }

  @Test
  void aTruncatedTailStaysCutAfterARestart() {
    append(append(32, 100), 100);
    send(new Adopt(ID, new View(GRANT.forNewWriter(), VIEW.history().fork(2, 132))));
    restart(ID, SETTINGS);
    assertThat(completeLsn()).isEqualTo(132);
    send(new Append(ID, 2, 132, TestLog.batch(2, 132, 50)));
    restart(ID, SETTINGS);
    assertThat(completeLsn()).isEqualTo(182);
  }

  @Test
  void damageBeforeTheLastFrameIsNotTakenForTheEndOfTheLog() {
    append(append(append(32, 100), 9000), 100);
    image.flipBit(StateSlots.BYTES + 2L * BlockDevice.ALIGNMENT, 3);
    restart(ID, SETTINGS);
    assertThat(node.status()).isEmpty();
    assertThat(failure).hasMessageContaining("is damaged; replace this log node");
  }

  @Test
  void damageToALastFrameThatTheStateCoversIsDetected() {
    append(32, 100);
    send(new Fence(ID, 2));
    image.flipBit(StateSlots.BYTES + 60, 3);
    restart(ID, SETTINGS);
    assertThat(failure).hasMessageContaining("is damaged");
  }

  @Test
  void damagedRedoIsNeverServed() {
    append(append(32, 100), 100);
    image.flipBit(StateSlots.BYTES + 80, 3);
    send(new Read(ID, 1, 32));
    assertThat(((ReadReply) replies.getLast()).batches()).isEmpty();
    assertThat(failure).hasMessageContaining("is damaged");
  }

  @Test
  void aFullRingKeepsItsRedoUntilEveryHolderHasStoredIt() {
    long lsn = TestLog.FIRST_LSN;
    while (completeLsn() == lsn) {
      lsn = append(lsn, 9000);
    }
    long full = completeLsn();
    send(new Hold(ID, 11, 1, full, full));
    send(new Hold(ID, 12, 1, full, full));
    assertReadable(TestLog.FIRST_LSN, full);
    assertThat(completeLsn()).isEqualTo(full);
    send(new Hold(ID, 13, 1, full, full));
    assertThat(completeLsn()).isEqualTo(lsn);
  }

  @Test
  void holdersThatKnowANewerGrantReleaseNothing() {
    append(append(32, 100), 100);
    storedByAll(2, 132);
    assertThat(node.status().orElseThrow().startLsn()).isEqualTo(32);
    storedByAll(1, 132);
    assertThat(node.status().orElseThrow().startLsn()).isEqualTo(132);
  }

  @Test
  void requestsForAnotherNodeAtTheSameAddressAreIgnored() {
    replies.clear();
    send(new Fence(ID + 1, 9));
    assertThat(replies).isEmpty();
  }

  @Test
  void theWrongDeviceOrSettingsAreRefused() {
    assertThat(format(SETTINGS)).hasMessageContaining("holds log node 1");
    assertThat(format(LogSettings.DEFAULT)).hasMessageContaining("needs at least");
    restart(ID + 1, SETTINGS);
    assertThat(failure).hasMessageContaining("belongs to log node 1");
    restart(ID, LogSettings.DEFAULT);
    assertThat(failure).hasMessageContaining("smaller batch size");
    image = new SimDiskImage(image.size(), random);
    restart(ID, SETTINGS);
    assertThat(failure).hasMessageContaining("not formatted");
  }
}
