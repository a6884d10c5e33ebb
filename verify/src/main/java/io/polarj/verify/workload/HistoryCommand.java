package io.polarj.verify.workload;

import io.polarj.platform.net.Address;
import io.polarj.server.cluster.Cluster;
import io.polarj.server.cluster.ClusterStart;
import io.polarj.server.config.StartException;
import io.polarj.server.standby.StandbySetup;
import io.polarj.testbed.campaign.Archive;
import io.polarj.testbed.campaign.Campaign;
import io.polarj.testbed.campaign.Fault;
import io.polarj.testbed.campaign.FaultDeck;
import io.polarj.testbed.campaign.OneHost;
import io.polarj.testbed.site.SqlPort;
import io.polarj.testbed.site.Workspace;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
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

  private static final int FAULT_MILLIS = 3_000;
  private static final Set<Fault> FAILOVERS = Set.of(Fault.KILL, Fault.FREEZE, Fault.SWITCHOVER);

  private record Contents(Map<Long, List<Long>> lists, BulkLoad.Contents bulk) {}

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

  @Mixin private Workspace.OnLoopback workspace = new Workspace.OnLoopback();

  @Option(
      names = "--no-standby",
      description = "Run without the standby cluster, whose port is 50 above --port.")
  private boolean noStandby;

  @Option(names = "--xengine", description = "Keep the lists in an XENGINE table.")
  private boolean xengine;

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
  public Integer call() throws IOException, InterruptedException {
    if (rounds < 1 || writers < 1 || readers < 1 || maxCommitSeconds < 1 || thinkMillis < 0) {
      throw new StartException(
          "--rounds, --writers, --readers and --max-commit must be at least 1, and --think at least 0");
    }
    Set<Fault> faults =
        Fault.parse(Objects.requireNonNullElse(faultNames, List.of()), OneHost.FAULTS);
    workspace.use(root -> run(root, faults));
    System.out.println("no anomalies: nothing lost, no second writer, no stale strict read");
    return 0;
  }

  private void run(Path root, Set<Fault> faults) throws IOException {
    Map<String, String> settings =
        workspace.settings(faults.isEmpty() ? Map.of() : faultSettings(Archive.in(root)));
    try (OneHost host = new OneHost(root, workspace.port(), readers, settings)) {
      if (faults.contains(Fault.FULL_DISK) || faults.contains(Fault.FULL_DISKS)) {
        host.mountDisks();
      }
      Campaign.run(
          host,
          seed,
          faults.isEmpty()
              ? campaign -> timeFailovers(campaign, host, root)
              : campaign -> combineFaults(campaign, host, root, faults));
    }
  }

  private void timeFailovers(Campaign campaign, OneHost host, Path root) throws IOException {
    try (Cluster _ = noStandby ? null : startStandby(root)) {
      NodeClients clients = campaign.add(startClients());
      campaign.add(new FailoverTimes(host.topology(), clients));
      campaign.play(
          new FaultDeck(FAILOVERS, seed).inTurn().limit(rounds).map(round -> round.lasting(0, 0)));
    }
    host.stopAndCheck();
  }

  private void combineFaults(Campaign campaign, OneHost host, Path root, Set<Fault> faults)
      throws IOException, SQLException {
    Archive archive = Archive.in(root);
    try (Cluster _ = noStandby ? null : startStandby(root)) {
      ListAppendClients lists = campaign.add(startClients()).lists();
      StatusWatch status = campaign.add(new StatusWatch(host.data(), host.topology()));
      BulkLoad bulk = campaign.add(new BulkLoad(workspace.port(), seed, status));
      campaign.add(
          new AvailabilityChecks(
              host.data(), lists.history(), bulk, status, Duration.ofSeconds(maxCommitSeconds)));
      campaign.add(new Backups(host.data(), archive, lists, status));
      campaign.play(
          new FaultDeck(faults, seed)
              .overlapping()
              .limit(rounds)
              .map(round -> round.lasting(FAULT_MILLIS, FAULT_MILLIS)));
    }
    Contents archived = contents();
    host.stopAndCheck();
    checkRestore(archive, root.resolve("restored"), archived);
  }

  private Cluster startStandby(Path root) throws IOException {
    int port = workspace.port();
    Path data = Workspace.configure(root.resolve("standby"), workspace.settings(OneHost.SETTINGS));
    StandbySetup setup = new StandbySetup(new Address("127.0.0.1", port), false, _ -> {});
    return new ClusterStart(data, 0, port + STANDBY_PORT_OFFSET, false, Optional.of(setup))
        .run(_ -> {});
  }

  private NodeClients startClients() {
    int port = workspace.port();
    ListAppendClients clients = new ListAppendClients(SqlPort.local(port), xengine);
    for (int i = 0; i < writers; i++) {
      clients.writeToPrimary(SqlPort.local(port), Duration.ofMillis(thinkMillis));
    }
    for (int node = 0; node <= readers; node++) {
      String role = node == 0 ? "the primary" : "a replica";
      clients.readFrom(role, SqlPort.local(port + node), READ_INTERVAL);
      clients.readColumnsFrom(role, SqlPort.local(port + node), READ_INTERVAL);
    }
    if (!noStandby) {
      clients.readFrom("the standby", SqlPort.local(port + STANDBY_PORT_OFFSET), READ_INTERVAL);
    }
    return new NodeClients(clients);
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

  private Contents contents() throws SQLException {
    BulkLoad.Contents bulk = BulkLoad.contents(workspace.port());
    if (!bulk.consistent()) {
      throw new StartException("a bulk statement was applied in part: " + bulk);
    }
    return new Contents(ListAppendClients.contents(SqlPort.local(workspace.port())), bulk);
  }

  private void checkRestore(Archive archive, Path data, Contents expected)
      throws IOException, SQLException {
    archive.restoreInto(data);
    try (Cluster _ = new ClusterStart(data, 0, workspace.port(), false).run(_ -> {})) {
      if (!contents().equals(expected)) {
        throw new StartException("the restored database differs from its source");
      }
    }
    System.out.println("the restored database equals its source");
  }
}
