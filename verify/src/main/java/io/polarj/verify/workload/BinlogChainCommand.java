package io.polarj.verify.workload;

import io.polarj.reference.PrivateMysql;
import io.polarj.server.config.StartException;
import io.polarj.testbed.campaign.Campaign;
import io.polarj.testbed.campaign.Fault;
import io.polarj.testbed.campaign.FaultDeck;
import io.polarj.testbed.campaign.OneHost;
import io.polarj.testbed.site.Workspace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code polarj bench binlog}: a temporary cluster follows one MySQL and is followed by another,
 * while its primary is replaced again and again.
 */
@Command(
    name = "binlog",
    mixinStandardHelpOptions = true,
    showDefaultValues = true,
    description =
        "Replicate from MySQL through PolarJ to a second MySQL while the primary is killed and switched over; check that no"
            + " transaction is lost or repeated. Needs MySQL 8.4's mysqld on the PATH.")
public final class BinlogChainCommand implements Callable<Integer> {
  private static final Set<Fault> FAULTS = Set.of(Fault.KILL, Fault.SWITCHOVER);

  @Option(names = "--rounds", paramLabel = "N", description = "Number of kills and switchovers.")
  private int rounds = 100;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "Chooses the transactions and the moments of the faults.")
  private long seed = 1;

  @Mixin private Workspace.OnLoopback workspace = new Workspace.OnLoopback();

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (rounds < 1) {
      throw new StartException("--rounds must be at least 1");
    }
    workspace.use(this::run);
    return 0;
  }

  private void run(Path root) throws IOException {
    int port = workspace.port();
    try (PrivateMysql source = PrivateMysql.startWithBinlog(101);
        PrivateMysql replica =
            PrivateMysql.startWithBinlog(
                102, "--replica-net-timeout=5", "--replica-parallel-workers=0");
        OneHost host = new OneHost(root, port, 1, workspace.settings(Map.of("binlog", "on")))) {
      Campaign.run(
          host,
          seed,
          campaign -> {
            campaign
                .add(
                    new BinlogChain(
                        source.port(), port, replica.port(), new BinlogLoad(source.port(), seed)))
                .connect();
            campaign.play(
                new FaultDeck(FAULTS, seed)
                    .inTurn()
                    .limit(rounds)
                    .map(round -> round.lasting(0, 0)));
          });
    }
  }
}
