package io.polarj.server.history;

import io.polarj.platform.net.Address;
import io.polarj.server.cluster.Cluster;
import io.polarj.server.cluster.ClusterStart;
import io.polarj.server.cluster.OfflineEngine;
import io.polarj.server.cluster.TopologyConnection;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Directories;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.role.Networks;
import io.polarj.server.standby.StandbySetup;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code polarj bench history}: checks and times failovers on a temporary cluster of processes. */
@Command(
    name = "history",
    mixinStandardHelpOptions = true,
    showDefaultValues = true,
    description =
        "Kill, freeze and switch over the primary under list-append transactions; check the"
            + " history and report the failover times.")
public final class HistoryCommand implements Callable<Integer> {
  private static final int STANDBY_PORT_OFFSET = 50;

  /** Small redo files make every few rounds cross a file boundary and a checkpoint. */
  private static final Map<String, String> SETTINGS =
      Map.of(
          "volume.size",
          "1G",
          "chunk.size",
          "256M",
          "disk.size",
          "2G",
          "disk.wal.size",
          "64M",
          "redo.file.size",
          "4M",
          "redo.age.max",
          "32M");

  @Option(names = "--rounds", description = "Number of primary changes.")
  private int rounds = 12;

  @Option(names = "--writers", description = "Number of writing clients.")
  private int writers = 16;

  @Option(names = "--readers", description = "Number of replicas.")
  private int readers = 2;

  @Option(names = "--think", description = "Milliseconds between a writer's transactions.")
  private int thinkMillis = 10;

  @Option(names = "--port", description = "The primary's port. The standby's is 50 higher.")
  private int port = 24300;

  @Option(names = "--no-standby", description = "Run without a standby cluster.")
  private boolean noStandby;

  @Option(names = "--in", description = "Parent of the temporary data directory.")
  private Path in = Path.of(".");

  @Option(names = "--set", description = "A setting as KEY=VALUE. May be repeated.")
  private Map<String, String> overrides = new TreeMap<>();

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (rounds < 1 || writers < 1 || readers < 1 || thinkMillis < 0) {
      throw new StartException(
          "--rounds, --writers and --readers must be at least 1, and --think at least 0");
    }
    if (!Files.isDirectory(in)) {
      throw new StartException("there is no directory " + in);
    }
    Path root = Files.createTempDirectory(in.toAbsolutePath(), "polarj-history");
    try {
      Path data = configure(root.resolve("source"));
      try (Cluster _ = new ClusterStart(data, readers, port, true).run(_ -> {});
          Cluster _ = noStandby ? null : startStandby(configure(root.resolve("standby")))) {
        run(data);
      }
      requireEmpty(OfflineEngine.check(data, ClusterIdentity.read(data), Settings.read(data)));
    } catch (StartException | SQLException e) {
      throw new StartException(e.getMessage() + "\nThe data and logs are kept in " + root, e);
    }
    Directories.delete(root);
    System.out.println("no anomalies: nothing lost, no second writer, no stale strict read");
    return 0;
  }

  private Cluster startStandby(Path data) {
    StandbySetup setup = new StandbySetup(new Address("127.0.0.1", port), false, _ -> {});
    return new ClusterStart(data, 0, port + STANDBY_PORT_OFFSET, false, Optional.of(setup))
        .run(_ -> {});
  }

  private Path configure(Path data) throws IOException {
    Map<String, String> settings = new TreeMap<>(SETTINGS);
    settings.putAll(overrides);
    Files.write(
        Files.createDirectory(data).resolve(Settings.FILE),
        settings.entrySet().stream().map(Object::toString).toList());
    return data;
  }

  private void run(Path data) throws SQLException, IOException, InterruptedException {
    ClusterIdentity cluster = ClusterIdentity.read(data);
    ListAppendClients clients =
        new ListAppendClients(port, writers, Duration.ofMillis(thinkMillis));
    try (clients;
        TopologyConnection topology =
            new TopologyConnection(cluster, Networks.separate(cluster, Settings.read(data)))) {
      clients.readFrom("the primary", port);
      for (int replica = 1; replica <= readers; replica++) {
        clients.readFrom("a replica", port + replica);
      }
      if (!noStandby) {
        clients.readFrom("the standby", port + STANDBY_PORT_OFFSET);
      }
      new FailoverRounds(topology, clients).run(rounds);
    }
    check(clients);
  }

  private void check(ListAppendClients clients) throws SQLException {
    System.out.printf(
        "%d commits, %d reads; load average %.1f on %d cores%n",
        clients.commits(),
        clients.history().reads().size(),
        ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage(),
        Runtime.getRuntime().availableProcessors());
    clients.errors().forEach((error, count) -> System.out.printf("%6d x %s%n", count, error));
    Map<Long, List<Long>> lists = ListAppendClients.contents(port);
    requireEmpty(HistoryChecker.check(clients.history(), lists));
    for (int other : clients.readPorts()) {
      if (!ListAppendClients.contents(other).equals(lists)) {
        throw new StartException("the node on port " + other + " differs from the primary");
      }
    }
  }

  private static void requireEmpty(List<String> findings) {
    if (!findings.isEmpty()) {
      throw new StartException("anomalies found:\n" + String.join("\n", findings));
    }
  }
}
