package io.polarj.verify.workload;

import io.polarj.server.config.StartException;
import io.polarj.testbed.campaign.Fault;
import io.polarj.testbed.campaign.ThreeHosts;
import io.polarj.testbed.site.Sandbox;
import io.polarj.testbed.site.Workspace;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code polarj bench hosts}: runs a {@link HostCampaign} in a sandbox. */
@NullMarked
@Command(
    name = "hosts",
    mixinStandardHelpOptions = true,
    showDefaultValues = true,
    description =
        "Inject faults into three hosts in network namespaces, with clients on every proxy; check"
            + " the history, the longest pause and a final restore. Needs root or passwordless"
            + " sudo, iproute2 and nftables.")
public final class HostsCommand implements Callable<Integer> {
  @Option(names = "--rounds", paramLabel = "N", description = "Number of rounds of faults.")
  private int rounds = 12;

  @Option(names = "--seed", paramLabel = "N", description = "Chooses the faults of each round.")
  private long seed = 1;

  @Option(
      names = "--first-round",
      paramLabel = "N",
      description = "Skip the seed's earlier rounds, to repeat a failure.")
  private int firstRound = 1;

  @Option(
      names = "--faults",
      split = ",",
      paramLabel = "FAULT",
      description =
          "The faults to combine: all, or some of idle, growth, drop-outgoing, drop-incoming, drop-link, packet-loss, break-links, kill-role, kill-successor, kill-host, freeze-role, freeze-host, restart and replace.")
  private List<String> faults = List.of("all");

  @Option(
      names = "--max-pause",
      paramLabel = "SECONDS",
      description = "The limit for a pause of reads or writes on the proxy of an unaffected host.")
  private int maxPauseSeconds = 15;

  @Option(
      names = "--no-processes",
      description = "Run each host in one process, which a fault of one role then hits as a whole.")
  private boolean noProcesses;

  @Option(names = "--xengine", description = "Keep the lists in an XENGINE table.")
  private boolean xengine;

  @Option(
      names = "--standby",
      description = "At the end, lose all hosts under load and promote a synchronous standby.")
  private boolean standby;

  @Option(
      names = "--instances",
      paramLabel = "N",
      description = "Further instances, each with two nodes, two proxies and clients of its own.")
  private int instances;

  @Option(
      names = "--think",
      paramLabel = "MILLIS",
      description = "Milliseconds between a client's transactions.")
  private int thinkMillis = 200;

  @Mixin private Workspace workspace = new Workspace();

  @Option(names = "--keep", description = "Keep the data and logs after a success too.")
  private boolean keep;

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (firstRound < 1 || rounds < firstRound || maxPauseSeconds < 1 || thinkMillis < 1) {
      throw new StartException(
          "--rounds, --first-round, --max-pause and --think must be at least 1, and --first-round at most --rounds");
    }
    if (instances < 0) {
      throw new StartException("--instances must be at least 0");
    }
    HostCampaign.Options options =
        new HostCampaign.Options(
            seed,
            firstRound,
            rounds,
            Fault.parse(faults, ThreeHosts.faults(!noProcesses)),
            !noProcesses,
            xengine,
            standby,
            instances,
            maxPauseSeconds,
            thinkMillis,
            workspace.overrides());
    Workspace.use(workspace.create(), keep, root -> Sandbox.run(HostCampaign.class, root, options));
    return 0;
  }
}
