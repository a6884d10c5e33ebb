package io.polarj.bench.storage;

import io.polarj.server.config.StartException;
import io.polarj.testbed.campaign.Campaign;
import io.polarj.testbed.campaign.Fault;
import io.polarj.testbed.campaign.FaultDeck;
import io.polarj.testbed.campaign.PauseTable;
import io.polarj.testbed.campaign.Round;
import io.polarj.testbed.campaign.Workload;
import io.polarj.testbed.site.Workspace;
import io.polarj.testbed.storage.ClusterState;
import io.polarj.testbed.storage.PageLoad;
import io.polarj.testbed.storage.Pause;
import io.polarj.testbed.storage.StorageCluster;
import io.polarj.testbed.storage.StorageTestbed;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code polarj bench failover}: measures how long requests stall, with default settings, when the
 * process that leads the most chunks is killed or paused.
 */
@Command(
    name = "failover",
    mixinStandardHelpOptions = true,
    description = "Measure the longest request while a chunk leader is killed or paused.")
public final class FailoverCommand implements Callable<Integer> {
  private static final int WATCHED_MILLIS = 3_000;
  private static final long SEED = 1;
  private static final Set<Fault> FAULTS = Set.of(Fault.KILLED_SERVER, Fault.PAUSED_SERVER);

  /** Each round's longest request before the victim returns. */
  private record Stalls(PageLoad load, PauseTable pauses) implements Workload {
    @Override
    public void duringFaults(Round round) {
      pauses.add(
          round.has(Fault.KILLED_SERVER) ? "kill -9" : "SIGSTOP", load.reportLongestMillis());
    }

    @Override
    public void finish() {
      pauses.print();
    }
  }

  @Mixin private Workspace.OnLoopback workspace = new Workspace.OnLoopback();

  @Option(
      names = "--rounds",
      defaultValue = "10",
      paramLabel = "N",
      description = "Rounds per fault (default: ${DEFAULT-VALUE}).")
  private int rounds;

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (rounds < 1) {
      throw new StartException("--rounds must be at least 1");
    }
    var layout = new StorageCluster.Layout(StorageCluster.MIN_SERVERS, 128L << 20, 16L << 20);
    StorageCluster.measure(workspace, layout, Map.of("disk.size", "1G"), this::run);
    return 0;
  }

  private void run(StorageCluster cluster) {
    Campaign.run(
        new StorageTestbed(cluster, _ -> busiestLeader(cluster.state())),
        SEED,
        campaign -> {
          PageLoad load = campaign.add(new PageLoad(cluster.volume(), 4_000, 8, 5, SEED));
          campaign.add(new Stalls(load, new PauseTable()));
          campaign.play(
              new FaultDeck(FAULTS, SEED)
                  .inTurn()
                  .limit((long) rounds * FAULTS.size())
                  .map(round -> round.lasting(WATCHED_MILLIS, WATCHED_MILLIS)));
        });
  }

  private static int busiestLeader(ClusterState state) {
    state.awaitCaughtUp();
    Pause.millis(1_500); // lets the reports refresh
    state.await(
        "no chunk has a leader",
        () -> state.leads().values().stream().anyMatch(leads -> leads > 0));
    return Collections.max(state.leads().entrySet(), Map.Entry.comparingByValue()).getKey();
  }
}
