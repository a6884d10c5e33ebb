package io.polarj.tools.history;

import io.polarj.platform.disk.Directories;
import io.polarj.server.config.StartException;
import io.polarj.tools.site.Sandbox;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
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
          "The faults to combine: all, or some of idle, growth, drop-outgoing, drop-incoming, drop-link, packet-loss, kill-role, kill-host, freeze-role, freeze-host, restart and replace.")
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
      names = "--think",
      paramLabel = "MILLIS",
      description = "Milliseconds between a client's transactions.")
  private int thinkMillis = 200;

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "A setting as KEY=VALUE. May be repeated.")
  private Map<String, String> settings = new TreeMap<>();

  @Option(
      names = "--in",
      paramLabel = "DIR",
      description = "Parent of the temporary data directory.")
  private Path in = Path.of(".");

  @Option(names = "--keep", description = "Keep the data and logs after a success too.")
  private boolean keep;

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (firstRound < 1 || rounds < firstRound || maxPauseSeconds < 1 || thinkMillis < 1) {
      throw new StartException(
          "--rounds, --first-round, --max-pause and --think must be at least 1, and --first-round at most --rounds");
    }
    HostCampaign.Options options =
        new HostCampaign.Options(
            seed,
            firstRound,
            rounds,
            FaultDeck.parse(HostFault.class, faults),
            !noProcesses,
            xengine,
            maxPauseSeconds,
            thinkMillis,
            settings);
    if (!Files.isDirectory(in)) {
      throw new StartException("there is no directory " + in);
    }
    Path root = Files.createTempDirectory(in.toRealPath(), "polarj-hosts");
    Sandbox.writeOptions(root, options);
    System.out.println("seed " + seed + ", data and logs in " + root);
    Sandbox.run(HostCampaign.Entry.class, root);
    if (!keep) {
      Directories.delete(root);
    }
    return 0;
  }
}
