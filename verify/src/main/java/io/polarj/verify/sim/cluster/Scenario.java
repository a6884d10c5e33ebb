package io.polarj.verify.sim.cluster;

import io.polarj.pfs.volume.fsck.FsckReport;
import io.polarj.platform.loop.IdleMode;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.random.RandomStream;
import io.polarj.server.cluster.OfflineEngine;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.role.Networks;
import io.polarj.server.role.VolumeCheck;
import io.polarj.server.setup.InitCommand;
import io.polarj.testbed.campaign.Campaign;
import io.polarj.testbed.campaign.FaultDeck;
import io.polarj.testbed.campaign.Round;
import io.polarj.testbed.campaign.Round.Role;
import io.polarj.verify.sim.os.SimOs;
import io.polarj.verify.sim.os.Tcp;
import io.polarj.verify.workload.PauseLimit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run: a {@link Campaign} on simulated hosts, and the checks of the stored data. It runs on a
 * simulated thread.
 */
@NullMarked
final class Scenario {
  private static final Logger LOG = LoggerFactory.getLogger(Scenario.class);

  /**
   * A failover takes 3 s on several hosts. The new primary may flush no page for another 2.4 s, in
   * which a small buffer pool can fill. The rest covers think times and reconnecting.
   */
  private static final Duration PARTITION_PAUSE_LIMIT = Duration.ofSeconds(7);

  private static final List<Role> ROLES =
      List.of(Role.NODE, Role.CHUNKSERVER, Role.POLARCTRL, Role.PROXY);

  private final Plan plan;
  private final RandomStream random;
  private final Settings settings;
  private final SimOs os;
  private final Pool pool;
  private final SimulatedHosts testbed;
  private final List<Cluster> clusters = new ArrayList<>();
  private final PauseLimit pauses =
      new PauseLimit(PARTITION_PAUSE_LIMIT, "the limit under a one-way partition");

  Scenario(SimOs os, Tcp tcp, Plan plan) {
    this.os = os;
    this.plan = plan;
    random = new RandomStream(plan.seed());
    settings = settings(random.split("settings"));
    pool = new Pool(os, tcp, 1, "", plan.layout().hosts(), settings, random.split("cluster"));
    testbed = new SimulatedHosts(os, pool, random.split("victims"));
    Substitutes.connectTo(tcp);
  }

  /** Small pools and logs make evictions, checkpoints and recycling frequent. */
  private static Settings settings(RandomStream random) {
    Map<String, String> chosen = new TreeMap<>();
    chosen.put("failover.timeout", InitCommand.FAILOVER_TIMEOUT);
    chosen.put("standby.sync", "on");
    chosen.put("volume.size", "512M");
    chosen.put("chunk.size", "256M");
    chosen.put("disk.wal.size", "8M");
    chosen.put("column.cache.size", "4M");
    chosen.put("buffer.pool.size", (2 << random.nextInt(3)) + "M");
    chosen.put("replica.buffer.pool.size", (1 << random.nextInt(4)) + "M");
    chosen.put("redo.file.size", (512 << random.nextInt(3)) + "K");
    chosen.put("redo.age.max", (2 << random.nextInt(3)) + "M");
    chosen.put("binlog", random.chance(0.3) ? "on" : "off");
    LOG.info("settings: {}", chosen);
    Properties properties = new Properties();
    properties.putAll(chosen);
    return Settings.of(properties);
  }

  void run() {
    Campaign.run(testbed, plan.seed(), this::play);
  }

  private void play(Campaign campaign) throws IOException {
    Iterator<Round> deck =
        new FaultDeck(plan.weightedFaults(), ROLES, random.split("faults").nextLong())
            .chained()
            .iterator();
    Database first =
        start(
            campaign,
            new Cluster(pool, UnaryOperator.identity(), random.split("default instance")));
    switch (plan.layout()) {
      case SINGLE, FIFTEEN_REPLICAS -> {}
      case TWO_INSTANCES ->
          start(campaign, new SecondInstance(pool).create(random.split("second instance")));
      case STANDBY -> {
        Standby standby = new Standby(os, first, random.split("standby"));
        clusters.add(standby.cluster());
        campaign.playSome(Stream.generate(deck::next).limit(plan.rounds() / 2));
        standby.takeOver();
        first.clients().check();
      }
    }
    campaign.playSome(Stream.generate(deck::next).limit(plan.rounds() - testbed.rounds()));
    testbed.databases().forEach(database -> database.clients().check());
    campaign.finish();
    pauses.check();
    testbed.databases().forEach(database -> checkStoredData(database.cluster()));
  }

  private Database start(Campaign campaign, Cluster cluster) {
    clusters.add(cluster);
    cluster.start();
    cluster.awaitWhole();
    Database database =
        new Database(
            cluster,
            plan,
            testbed::isUnaffected,
            pauses,
            random.split("clients " + clusters.size()));
    testbed.add(database);
    campaign.add(database.clients());
    return database;
  }

  String figures() {
    return "rounds=%d failovers=%d carried=%d torn=%d partition-pause=%dms"
        .formatted(
            testbed.rounds(),
            clusters.stream().mapToInt(Cluster::failovers).sum(),
            testbed.databases().stream()
                .mapToInt(each -> each.clients().carriedTransactions())
                .sum(),
            clusters.stream()
                .flatMap(each -> each.pool().hosts().stream())
                .distinct()
                .mapToLong(host -> host.disk().tornSectors())
                .sum(),
            pauses.longest().toMillis());
  }

  /** Kills the nodes, and runs the checks of {@code polarj check}, which include a recovery. */
  private void checkStoredData(Cluster cluster) {
    cluster.hosts().forEach(host -> host.process(Host.Role.NODE).kill());
    ClusterIdentity identity = cluster.identity();
    Networks networks = Networks.separate(identity, settings);
    try (ThreadLoop loop = ThreadLoop.start("fsck", IdleMode.BLOCK);
        VolumeCheck volumes = new VolumeCheck(identity, networks, loop)) {
      FsckReport report = volumes.offline(identity.volume(), false, false);
      require(report.clean(), "the file system is damaged: " + report.findings());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    List<String> findings =
        OfflineEngine.checkClone(Path.of("check"), identity, settings, networks, _ -> {});
    require(findings.isEmpty(), "the database is damaged: " + findings);
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new StartException(otherwise);
    }
  }
}
