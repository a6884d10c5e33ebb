package io.polarj.verify.faults;

import io.polarj.server.config.StartException;
import io.polarj.testbed.campaign.Fault;
import io.polarj.testbed.site.Workspace;
import io.polarj.testbed.storage.StorageCluster;
import io.polarj.testbed.storage.StorageTestbed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code polarj bench faults}: see {@link FaultTrial}. */
@Command(
    name = "faults",
    mixinStandardHelpOptions = true,
    description =
        "Kill, stop and wipe the processes of a storage cluster under verified I/O;"
            + " exit code 1 when a block was lost, stale or torn.")
public final class FaultsCommand implements Callable<Integer> {
  @Option(
      names = "--minutes",
      defaultValue = "10",
      paramLabel = "MINUTES",
      description = "Duration (default: ${DEFAULT-VALUE}).")
  private double minutes;

  @Option(
      names = "--servers",
      defaultValue = "5",
      paramLabel = "N",
      description = "ChunkServers, 3 to 8 (default: ${DEFAULT-VALUE}).")
  private int servers;

  @Option(
      names = "--seed",
      defaultValue = "1",
      paramLabel = "N",
      description = "Seed for faults and data (default: ${DEFAULT-VALUE}).")
  private long seed;

  @Option(
      names = "--pages",
      defaultValue = "4000",
      paramLabel = "N",
      description = "Pages of 16 KiB in use (default: ${DEFAULT-VALUE}).")
  private int pages;

  @Option(
      names = "--port",
      defaultValue = "24300",
      paramLabel = "PORT",
      description = "First of the ports to use (default: ${DEFAULT-VALUE}).")
  private int port;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "A new directory, kept afterwards; else a temporary one, kept after a failure.")
  private Path data;

  /** With three servers, a decommissioned server's replicas have nowhere to go. */
  private Set<Fault> faults() {
    Set<Fault> faults = EnumSet.copyOf(StorageTestbed.FAULTS);
    if (servers == StorageCluster.MIN_SERVERS) {
      faults.remove(Fault.DECOMMISSION);
    }
    return faults;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (servers < 3 || servers > 8) {
      throw new StartException("--servers " + servers + " is not in 3..8");
    }
    if (data != null && Files.exists(data)) {
      throw new StartException(data + " exists; choose a new directory");
    }
    Path directory = data == null ? Files.createTempDirectory("polarj-faults") : data;
    Duration duration = Duration.ofMillis((long) (minutes * 60_000));
    FaultTrial trial = new FaultTrial(servers, port, duration, seed, pages, faults());
    Workspace.use(
        directory.toAbsolutePath(), /* keep= */ data != null, root -> trial.run(root).print());
    System.out.println("PASS");
    return 0;
  }
}
