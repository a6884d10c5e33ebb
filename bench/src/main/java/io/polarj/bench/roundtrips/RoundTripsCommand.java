package io.polarj.bench.roundtrips;

import io.polarj.server.config.StartException;
import io.polarj.testbed.site.Sandbox;
import io.polarj.testbed.site.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code polarj bench round-trips}: runs a {@link DelayedSite} in a sandbox. */
@NullMarked
@Command(
    name = "round-trips",
    mixinStandardHelpOptions = true,
    showDefaultValues = true,
    description =
        "Count the round trips between three hosts of a commit, a page miss, a strict read and a new"
            + " connection. Needs root or passwordless sudo, and iproute2.")
public final class RoundTripsCommand implements Callable<Integer> {
  private static final int MAX_RTT_MILLIS = 50;

  @Option(
      names = "--rtt",
      paramLabel = "MILLIS",
      description = "The round trip between hosts, up to 50. Counting also uses twice as much.")
  private int rttMillis = 20;

  @Option(
      names = "--time",
      paramLabel = "SECONDS",
      description = "The time that each operation runs at each round trip.")
  private int seconds = 3;

  @Option(
      names = "--primaries",
      paramLabel = "N",
      description = "How many of the hosts have the primary in turn.")
  private int primaries = DelayedSite.HOSTS;

  @Option(
      names = "--package",
      paramLabel = "DIR",
      description = "Run the hosts from this unpacked package or built checkout.")
  private @Nullable Path release;

  @Option(
      names = "--exec",
      paramLabel = "COMMAND",
      description =
          "Instead of counting, run this shell command under the delay. With --package, a cluster runs on the hosts, and POLARJ_URL leads to its primary. Otherwise they are empty, and POLARJ_HOSTS names them.")
  private @Nullable String command;

  @Option(names = "--no-processes", description = "Run each host in one process.")
  private boolean noProcesses;

  @Mixin private Workspace workspace = new Workspace();

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (rttMillis < 1
        || rttMillis > MAX_RTT_MILLIS
        || seconds < 1
        || primaries < 1
        || primaries > DelayedSite.HOSTS) {
      throw new StartException("--rtt must be 1 to 50, --time at least 1, and --primaries 1 to 3");
    }
    if (release != null && !Files.isExecutable(release.resolve("bin/polarj"))) {
      throw new StartException(
          release + " has no bin/polarj; name an unpacked package or a checkout");
    }
    if (command != null && release == null && (noProcesses || !workspace.overrides().isEmpty())) {
      throw new StartException(
          "--exec without --package starts no cluster; add --package, or remove --set and --no-processes");
    }
    DelayedSite.Options options =
        new DelayedSite.Options(
            rttMillis,
            seconds,
            primaries,
            release == null ? null : release.toRealPath().toString(),
            command,
            !noProcesses,
            workspace.overrides());
    workspace.use(root -> Sandbox.run(DelayedSite.Entry.class, root, options));
    return 0;
  }
}
