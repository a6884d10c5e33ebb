package io.polarj.polarctrl.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.net.Address;
import io.polarj.polarctrl.protocol.ServiceHeartbeat;
import io.polarj.polarctrl.protocol.ServiceInfo;
import io.polarj.polarctrl.protocol.ServiceKind;
import io.polarj.polarctrl.view.SnapshotView;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class TemporarySnapshotsTest {
  private static final String BACKUP = SnapshotView.TEMPORARY + "backup";
  private static final String CHECK = SnapshotView.TEMPORARY + "check";
  private static final Map<String, String> REFUSED = Map.of(ServiceInfo.OVERWRITES_REFUSED, "true");

  private final MoveBench bench = new MoveBench(3);
  private final long volume = bench.volume("db", 2);

  @BeforeEach
  void takeSnapshots() {
    for (String name : List.of(CHECK, "nightly", BACKUP, BACKUP)) {
      bench.plane.operator().createSnapshot("db", name);
      bench.runSeconds(2);
    }
    bench.plane.operator().cloneSnapshot("db", 1, "clone");
    bench.runSeconds(5);
  }

  @Test
  void thoseWithoutClonesAreDeletedWhenFullDisksRefuseOverwrites() {
    fillDisks();
    assertThat(snapshotsAfterReports(REFUSED)).containsExactly(CHECK, "nightly");
  }

  @Test
  void fullDisksCanBeBackedUpWhileTheWriterIsNotBlocked() {
    fillDisks();
    assertThat(snapshotsAfterReports(Map.of())).hasSize(4);
  }

  @Test
  void fullVolumeDoesNotEndABackup() {
    assertThat(snapshotsAfterReports(REFUSED)).hasSize(4);
  }

  @Test
  void usedUpShareEndsOnlyItsOwnVolumesBackup() {
    bench.servers.headroomBlocks = 100;
    bench.servers.withoutShare.add(volume + 1);
    assertThat(snapshotsAfterReports(REFUSED)).hasSize(4);

    bench.servers.withoutShare.add(volume);
    assertThat(snapshotsAfterReports(REFUSED)).containsExactly(CHECK, "nightly");
  }

  private void fillDisks() {
    for (int node = 1; node <= 3; node++) {
      bench.servers.node(node).freeBlocks = 0;
    }
  }

  private List<String> snapshotsAfterReports(Map<String, String> details) {
    ServiceInfo primary =
        new ServiceInfo(
            "primary",
            ServiceKind.PRIMARY,
            1,
            new Address("h", 1),
            2,
            volume,
            0,
            0,
            1,
            "",
            details);
    for (int second = 0; second < 10; second++) {
      bench.ask(new ServiceHeartbeat(bench.nextRequest(), FakeChunkServers.CLUSTER, primary));
      bench.runSeconds(1);
    }
    return bench.plane.operator().snapshots("db").stream().map(SnapshotView::name).toList();
  }
}
