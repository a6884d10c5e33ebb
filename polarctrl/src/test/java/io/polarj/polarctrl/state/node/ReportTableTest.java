package io.polarj.polarctrl.state.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.net.Address;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.ChunkReport;
import io.polarj.storage.protocol.ChunkRole;
import io.polarj.storage.protocol.DiskState;
import io.polarj.storage.protocol.GroupTerm;
import io.polarj.storage.protocol.IoCounters;
import io.polarj.storage.protocol.NodeHeartbeat;
import io.polarj.storage.protocol.NodeMetrics;
import io.polarj.storage.protocol.SnapshotReport;
import io.polarj.storage.protocol.VolumeLabel;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Deriving a chunk's leader from the reports of its replicas. */
final class ReportTableTest {
  private static final ChunkId CHUNK = new ChunkId(1, 0);
  private static final long OLD = 7;
  private static final long AFTER_LOSS = GroupTerm.afterLoss(OLD) + 3;

  private final ReportTable reports = new ReportTable();
  private long beat;
  private int chunkCount = 1;

  private List<ChunkId> hear(int node, ChunkRole role, long term, List<Integer> voters) {
    return hear(node, role, term, voters, 9);
  }

  private List<ChunkId> hear(
      int node, ChunkRole role, long term, List<Integer> voters, long index) {
    beat++;
    ChunkReport report =
        new ChunkReport(
            CHUNK,
            1 << 20,
            role,
            term,
            0,
            1,
            index,
            index,
            index,
            1,
            new ChunkReport.Health(0, 0, 0, 0, 0, 0, 0),
            voters,
            List.of(),
            0,
            0,
            VolumeLabel.UNKNOWN,
            IoCounters.ZERO,
            SnapshotReport.NONE);
    return reports.onHeartbeat(
        new NodeHeartbeat(
            1,
            node,
            1,
            beat,
            new Address("h", node),
            "host-" + node,
            DiskState.HEALTHY,
            "",
            10,
            5,
            chunkCount,
            Integer.MAX_VALUE,
            List.of(report),
            NodeMetrics.NONE),
        beat);
  }

  @Test
  void followerIsBehindFromItsSecondLateReportUntilItCatchesUp() {
    List<Integer> voters = List.of(1, 2, 3);
    hear(1, ChunkRole.LEADER, OLD, voters, 100);
    hear(1, ChunkRole.LEADER, OLD, voters, 200);
    hear(2, ChunkRole.FOLLOWER, OLD, voters, 150);
    hear(3, ChunkRole.FOLLOWER, OLD, voters, 50);
    assertThat(reports.behindByNode()).isEmpty();

    hear(2, ChunkRole.FOLLOWER, OLD, voters, 160);
    hear(3, ChunkRole.FOLLOWER, OLD, voters, 60);
    assertThat(reports.behindByNode()).containsOnlyKeys(3);

    hear(3, ChunkRole.FOLLOWER, OLD, voters, 100);
    assertThat(reports.behindByNode()).isEmpty();
  }

  @Test
  void newerTermLeads() {
    assertThat(hear(1, ChunkRole.LEADER, OLD, List.of(1, 2, 3))).containsExactly(CHUNK);
    assertThat(hear(2, ChunkRole.LEADER, OLD + 1, List.of(1, 2, 3))).containsExactly(CHUNK);
    assertThat(hear(1, ChunkRole.LEADER, OLD, List.of(1, 2, 3))).isEmpty();
    assertThat(reports.leaderNode(CHUNK)).isEqualTo(2);
  }

  @Test
  void abandonedReplicaIsNeverTheLeader() {
    hear(2, ChunkRole.LEADER, OLD, List.of(1, 2, 3));
    assertThat(hear(4, ChunkRole.FOLLOWER, AFTER_LOSS, List.of(1, 4))).containsExactly(CHUNK);
    assertThat(reports.leader(CHUNK)).isNull();
    assertThat(hear(2, ChunkRole.LEADER, OLD + 1, List.of(1, 2, 3))).isEmpty();
    assertThat(reports.leader(CHUNK)).isNull();
    hear(1, ChunkRole.LEADER, AFTER_LOSS + 1, List.of(1, 4));
    assertThat(reports.leaderNode(CHUNK)).isEqualTo(1);
  }

  @Test
  void leaderOfTheNewGroupIsKnownAtOnce() {
    hear(2, ChunkRole.LEADER, OLD, List.of(1, 2, 3));
    assertThat(hear(1, ChunkRole.LEADER, AFTER_LOSS, List.of(1))).containsExactly(CHUNK);
    assertThat(reports.leaderNode(CHUNK)).isEqualTo(1);
  }

  @Test
  void replicaIsNotAbsentWhileItsNodeHasUnreportedOnes() {
    ChunkId other = new ChunkId(1, 1);
    hear(1, ChunkRole.LEADER, OLD, List.of(1));
    hear(1, ChunkRole.LEADER, OLD, List.of(1));
    assertThat(reports.surelyAbsent(other, 1)).isTrue();
    chunkCount = 2;
    hear(1, ChunkRole.LEADER, OLD, List.of(1));
    assertThat(reports.surelyAbsent(other, 1)).isFalse();
  }
}
