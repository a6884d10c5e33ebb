package io.polarj.verify.faults;

import io.polarj.server.config.StartException;
import io.polarj.testbed.campaign.Campaign;
import io.polarj.testbed.campaign.Fault;
import io.polarj.testbed.campaign.FaultDeck;
import io.polarj.testbed.campaign.PauseTable;
import io.polarj.testbed.campaign.Round;
import io.polarj.testbed.campaign.Workload;
import io.polarj.testbed.site.RoleJvm;
import io.polarj.testbed.storage.ClusterState;
import io.polarj.testbed.storage.PageLoad;
import io.polarj.testbed.storage.StorageCluster;
import io.polarj.testbed.storage.StorageTestbed;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The campaign on storage processes, under verified I/O. At the end, a scrub compares the replicas.
 */
@NullMarked
record FaultTrial(
    int servers, int port, Duration duration, long seed, int pages, Set<Fault> faults) {
  private static final int WRITERS = 4;
  private static final int SCRUB_PASSES = 2;
  private static final List<String> JVM =
      List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:MaxDirectMemorySize=512m");
  private static final Map<String, String> SETTINGS =
      Map.of("disk.size", "1G", "disk.wal.size", "32M", "scrub.period", "5s", "scrub.rate", "64M");

  /** Each round's longest request, including those during the recovery. */
  private record Stalls(PageLoad load, PauseTable pauses) implements Workload {
    @Override
    public void checkRound(Round round) {
      pauses.add(round.toString(), load.reportLongestMillis());
    }
  }

  /** Plays at least one round. */
  PauseTable run(Path data) throws IOException {
    PauseTable pauses = new PauseTable();
    var layout = new StorageCluster.Layout(servers, 128L << 20, 16L << 20);
    try (StorageCluster cluster = new StorageCluster(data, port, layout, SETTINGS, JVM)) {
      Campaign.run(
          new StorageTestbed(cluster, round -> 1 + round.server() % servers),
          seed,
          campaign -> {
            PageLoad load = campaign.add(new PageLoad(cluster.volume(), pages, WRITERS, 0, seed));
            campaign.add(new Stalls(load, pauses));
            campaign.play(rounds());
            compareReplicas(cluster.state());
            cluster.roles().forEach(FaultTrial::searchLog);
          });
    }
    return pauses;
  }

  private Stream<Round> rounds() {
    long end = System.nanoTime() + duration.toNanos();
    return new FaultDeck(faults, seed)
        .shuffled()
        .takeWhile(round -> round.number() == 1 || System.nanoTime() - end < 0)
        .map(round ->
            switch (round.faults().getFirst()) {
              case WIPED_DISK, DECOMMISSION -> round.lasting(0, 0);
              case BRIEFLY_PAUSED_SERVER -> round.lasting(0, 700);
              case PAUSED_SERVER -> round.lasting(3_000, 8_000);
              default -> round.lasting(0, 3_000);
            });
  }

  /** Waits for full scrub passes, which compare every block with the leader's copy. */
  private static void compareReplicas(ClusterState state) {
    state.awaitCaughtUp();
    Map<Integer, Integer> before = state.scrubPasses();
    before.forEach((node, passes) ->
        state.await(
            "the replicas could not be compared",
            () -> state.scrubPasses().getOrDefault(node, 0) > passes + SCRUB_PASSES));
    Map<Integer, Integer> wrong = state.wrongBlocks();
    if (before.isEmpty() || wrong.isEmpty()) {
      throw new StartException("PolarCtrl does not report the results of the scrub");
    }
    if (wrong.values().stream().anyMatch(count -> count > 0)) {
      throw new StartException(
          "blocks that are damaged or differ between replicas, per node: " + wrong);
    }
  }

  private static void searchLog(RoleJvm role) {
    List<String> lines =
        role.allOutput()
            .filter(line -> line.contains("INV-") || line.contains("differs from the leader"))
            .limit(3)
            .toList();
    if (!lines.isEmpty()) {
      throw new StartException(role + " logged:\n" + String.join("\n", lines));
    }
  }
}
