package io.polarj.tools.history;

import io.polarj.platform.disk.Directories;
import io.polarj.platform.net.Address;
import io.polarj.server.cluster.Cluster;
import io.polarj.server.cluster.ClusterStart;
import io.polarj.server.cluster.OfflineEngine;
import io.polarj.server.cluster.TopologyConnection;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.role.Networks;
import io.polarj.server.standby.StandbySetup;
import io.polarj.tools.history.ClientThreads.Client;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code polarj bench history}: checks failovers and other faults on a temporary cluster of
 * processes.
 */
@Command(
    name = "history",
    mixinStandardHelpOptions = true,
    showDefaultValues = true,
    description =
        "Kill, freeze and switch over the primary under list-append transactions; check the"
            + " history and report the failover times. With --faults, add storage, space and archive faults, bulk DML, DDL and backups.")
public final class HistoryCommand implements Callable<Integer> {
  private static final int STANDBY_PORT_OFFSET = 50;
  private static final Duration READ_INTERVAL = Duration.ofMillis(40);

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

  @Option(names = "--rounds", paramLabel = "N", description = "Number of rounds of faults.")
  private int rounds = 12;

  @Option(names = "--writers", paramLabel = "N", description = "Number of writing clients.")
  private int writers = 16;

  @Option(names = "--readers", paramLabel = "N", description = "Number of replicas.")
  private int readers = 2;

  @Option(
      names = "--think",
      paramLabel = "MILLIS",
      description = "Milliseconds between a writer's transactions.")
  private int thinkMillis = 10;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description = "The primary's port. The standby's is 50 higher.")
  private int port = 24300;

  @Option(names = "--no-standby", description = "Run without a standby cluster.")
  private boolean noStandby;

  @Option(names = "--xengine", description = "Keep the lists in an XENGINE table.")
  private boolean xengine;

  @Option(
      names = "--in",
      paramLabel = "DIR",
      description = "Parent of the temporary data directory.")
  private Path in = Path.of(".");

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "A setting as KEY=VALUE. May be repeated.")
  private Map<String, String> overrides = new TreeMap<>();

  @Option(
      names = "--faults",
      split = ",",
      paramLabel = "FAULT",
      description =
          "Combine these faults at random: all, or some of kill, freeze, switchover, slow-server, paused-server, killed-server, full-disk, full-disks, full-volume, lost-archive and stalled-archive. Full disks need root.")
  private List<String> faultNames;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "With --faults: chooses the combinations.")
  private long seed = 1;

  @Option(
      names = "--max-commit",
      paramLabel = "SECONDS",
      description = "With --faults: the limit for a transaction while a majority is healthy.")
  private int maxCommitSeconds = 5;

  @Override
  public Integer call() throws IOException {
    if (rounds < 1 || writers < 1 || readers < 1 || maxCommitSeconds < 1 || thinkMillis < 0) {
      throw new StartException(
          "--rounds, --writers, --readers and --max-commit must be at least 1, and --think at least 0");
    }
    Set<Fault> faults =
        FaultDeck.parse(Fault.class, Objects.requireNonNullElse(faultNames, List.of()));
    if (!Files.isDirectory(in)) {
      throw new StartException("there is no directory " + in);
    }
    Path root = Files.createTempDirectory(in.toAbsolutePath(), "polarj-history");
    Path data = root.resolve("source");
    Archive archive = new Archive(root.resolve("archive"));
    try (ServerFaults servers = new ServerFaults(data)) {
      configure(data, faults.isEmpty() ? Map.of() : faultSettings(archive));
      if (faults.stream().anyMatch(Fault::needsMounts)) {
        servers.mountDisks();
      }
      Optional<Contents> archived;
      try (Cluster _ = new ClusterStart(data, readers, port, true).run(_ -> {});
          Cluster _ =
              noStandby ? null : startStandby(configure(root.resolve("standby"), Map.of()))) {
        archived =
            run(data, Round.plan(faults, faults.isEmpty() ? 0 : rounds, seed), servers, archive);
      }
      requireEmpty(OfflineEngine.check(data, ClusterIdentity.read(data), Settings.read(data)));
      if (archived.isPresent()) {
        checkRestore(archive, root.resolve("restored"), archived.get());
      }
    } catch (StartException | SQLException e) {
      throw new StartException(e.getMessage() + "\nThe data and logs are kept in " + root, e);
    }
    Directories.delete(root);
    System.out.println("no anomalies: nothing lost, no second writer, no stale strict read");
    return 0;
  }

  /**
   * The volume is small enough to fill, and the log to make a returning ChunkServer copy chunks.
   */
  private static Map<String, String> faultSettings(Archive archive) {
    return Map.of(
        "volume.size", "128M",
        "volume.size.max", "0",
        "chunk.size", "64M",
        "disk.wal.size", "32M",
        "redo.age.max", "16M",
        "backup.archive", archive.directory().toString());
  }

  private Cluster startStandby(Path data) {
    StandbySetup setup = new StandbySetup(new Address("127.0.0.1", port), false, _ -> {});
    return new ClusterStart(data, 0, port + STANDBY_PORT_OFFSET, false, Optional.of(setup))
        .run(_ -> {});
  }

  private Path configure(Path data, Map<String, String> additions) throws IOException {
    Map<String, String> settings = new TreeMap<>(SETTINGS);
    settings.putAll(additions);
    settings.putAll(overrides);
    Files.write(
        Files.createDirectory(data).resolve(Settings.FILE),
        settings.entrySet().stream().map(Object::toString).toList());
    return data;
  }

  /** Without a plan, only replaces the primary. Otherwise returns what the archive must hold. */
  private Optional<Contents> run(Path data, List<Round> plan, ServerFaults servers, Archive archive)
      throws SQLException, IOException {
    ClusterIdentity cluster = ClusterIdentity.read(data);
    ListAppendClients clients = new ListAppendClients(SqlPort.local(port), xengine);
    try (clients;
        TopologyConnection topology =
            new TopologyConnection(cluster, Networks.separate(cluster, Settings.read(data)))) {
      for (int i = 0; i < writers; i++) {
        clients.writeToPrimary(SqlPort.local(port), Duration.ofMillis(thinkMillis));
      }
      clients.readFrom("the primary", SqlPort.local(port), READ_INTERVAL);
      clients.readColumnsFrom("the primary", SqlPort.local(port), READ_INTERVAL);
      for (int replica = 1; replica <= readers; replica++) {
        clients.readFrom("a replica", SqlPort.local(port + replica), READ_INTERVAL);
        clients.readColumnsFrom("a replica", SqlPort.local(port + replica), READ_INTERVAL);
      }
      if (!noStandby) {
        clients.readFrom("the standby", SqlPort.local(port + STANDBY_PORT_OFFSET), READ_INTERVAL);
      }
      if (plan.isEmpty()) {
        new FailoverRounds(topology, clients).run(rounds);
      } else {
        try (BulkLoad bulk = new BulkLoad(port, seed);
            FaultRounds faults =
                new FaultRounds(
                    data,
                    topology,
                    clients,
                    bulk,
                    servers,
                    archive,
                    Duration.ofSeconds(maxCommitSeconds))) {
          faults.run(plan);
        }
      }
    }
    check(clients);
    return plan.isEmpty() ? Optional.empty() : Optional.of(contents());
  }

  private record Contents(Map<Long, List<Long>> lists, BulkLoad.Contents bulk) {}

  private Contents contents() throws SQLException {
    BulkLoad.Contents bulk = BulkLoad.contents(port);
    if (!bulk.consistent()) {
      throw new StartException("a bulk statement was applied in part: " + bulk);
    }
    return new Contents(ListAppendClients.contents(SqlPort.local(port)), bulk);
  }

  private void checkRestore(Archive archive, Path data, Contents expected)
      throws IOException, SQLException {
    archive.restoreInto(data);
    try (Cluster _ = new ClusterStart(data, 0, port, false).run(_ -> {})) {
      if (!contents().equals(expected)) {
        throw new StartException("the restored database differs from its source");
      }
    }
    System.out.println("the restored database equals its source");
  }

  private void check(ListAppendClients clients) {
    System.out.printf(
        "%d commits, %d reads; load average %.1f on %d cores%n",
        clients.commits(),
        clients.history().reads().size(),
        ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage(),
        Runtime.getRuntime().availableProcessors());
    clients.printErrors();
    Map<Long, List<Long>> lists = clients.check();
    for (SqlPort other : clients.readers().stream().map(Client::port).distinct().toList()) {
      if (!ListAppendClients.contents(other).equals(lists)) {
        throw new StartException("the node at " + other + " differs from the primary");
      }
    }
  }

  private static void requireEmpty(List<String> findings) {
    if (!findings.isEmpty()) {
      throw new StartException("anomalies found:\n" + String.join("\n", findings));
    }
  }
}
