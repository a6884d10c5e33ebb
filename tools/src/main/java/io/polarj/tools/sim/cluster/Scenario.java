package io.polarj.tools.sim.cluster;

import io.polarj.pfs.volume.fsck.FsckReport;
import io.polarj.platform.loop.IdleMode;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.random.RandomStream;
import io.polarj.server.cluster.OfflineEngine;
import io.polarj.server.config.ClientKeys;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.server.role.Networks;
import io.polarj.server.role.VolumeCheck;
import io.polarj.server.setup.InitCommand;
import io.polarj.tools.history.ClientThreads.Client;
import io.polarj.tools.history.SqlPort;
import io.polarj.tools.sim.os.SimOs;
import io.polarj.tools.sim.os.Tcp;
import io.polarj.tools.support.Waits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run: it creates a cluster, injects rounds of faults under load, and checks the results. It
 * runs on a simulated thread, and a failed check throws.
 */
@NullMarked
public final class Scenario {
  private static final Logger LOG = LoggerFactory.getLogger(Scenario.class);

  /** After a repair, all nodes and clients must work again within this time. */
  private static final Duration RECOVERY_LIMIT = Duration.ofSeconds(40);

  /** A failover takes 3 s on several hosts. The rest covers think times and reconnecting. */
  private static final Duration PARTITION_PAUSE_LIMIT = Duration.ofSeconds(5);

  private static final Duration POLL = Duration.ofMillis(20);
  private static final int ROUNDS_PER_CHECK = 50;

  /** Most faults come from this list, since failovers are the subject. */
  private static final List<Fault> DEPOSING =
      List.of(
          Fault.KILL_NODE, Fault.KILL_NODE, Fault.SWITCHOVER, Fault.SWITCHOVER, Fault.ISOLATE_NODE);

  private final Plan plan;
  private final RandomStream random;
  private final Settings settings;
  private final Cluster cluster;
  private int round;
  private int carried;
  private Duration partitionPause = Duration.ZERO;

  Scenario(SimOs os, Tcp tcp, Plan plan) {
    this.plan = plan;
    RandomStream root = new RandomStream(plan.seed());
    random = root.split("faults");
    settings = settings(root.split("settings"));
    cluster = new Cluster(os, tcp, settings, root.split("cluster"));
    Substitutes.connectTo(cluster);
  }

  /** Small pools and logs make evictions, checkpoints and recycling frequent. */
  private static Settings settings(RandomStream random) {
    Map<String, String> chosen = new TreeMap<>();
    chosen.put("failover.timeout", InitCommand.FAILOVER_TIMEOUT);
    chosen.put("volume.size", "512M");
    chosen.put("chunk.size", "256M");
    chosen.put("disk.wal.size", "8M");
    chosen.put("column.cache.size", "4M");
    chosen.put("buffer.pool.size", (2 << random.nextInt(3)) + "M");
    chosen.put("replica.buffer.pool.size", (1 << random.nextInt(4)) + "M");
    chosen.put("redo.file.size", (512 << random.nextInt(3)) + "K");
    chosen.put("redo.age.max", (2 << random.nextInt(3)) + "M");
    LOG.info("settings: {}", chosen);
    Properties properties = new Properties();
    properties.putAll(chosen);
    return Settings.of(properties);
  }

  void run() {
    cluster.create();
    require(await(RECOVERY_LIMIT, cluster::isWhole), "the cluster did not start: " + cluster);
    Workload workload =
        new Workload(
            cluster.hosts(),
            settings.get(ClientKeys.PROXY_PRIMARY_WAIT),
            plan.faultsOrAll(),
            random.split("workload"));
    while (round < plan.rounds()) {
      round++;
      round(workload);
      if (round % ROUNDS_PER_CHECK == 0 && round < plan.rounds()) {
        awaitService(workload.all());
        workload.suspendAndCheck();
        workload.resume();
      }
    }
    awaitService(workload.all());
    workload.suspendAndCheck();
    LOG.info("{} appends; client errors: {}", workload.commits(), workload.errors());
    carried = workload.carriedTransactions();
    checkStoredData();
  }

  String figures() {
    return "rounds=%d failovers=%d carried=%d torn=%d partition-pause=%dms"
        .formatted(
            round,
            cluster.failovers(),
            carried,
            cluster.hosts().stream().mapToLong(host -> host.disk().tornSectors()).sum(),
            partitionPause.toMillis());
  }

  /** In one round of three, further faults hit the failover or the recovery from the first. */
  private void round(Workload workload) {
    LOG.info("round {}", round);
    pause(Duration.ofMillis(500), 4);
    workload.burst(random);
    pause(Duration.ofMillis(10), 4);
    workload.probes().forEach(client -> client.progress().restart(System.nanoTime()));
    int failovers = cluster.failovers();
    Host victim = random.chance(0.8) ? cluster.primary().orElseGet(this::anyHost) : anyHost();
    Fault first = anyFault();
    Duration duration = durationOf(first);
    inject(first, victim, duration);
    boolean alone = true;
    for (; random.chance(0.3); alone = false) {
      pause(Duration.ofSeconds(3), 10);
      if (random.chance(0.3)) {
        repair();
      }
      inject(anyFault(), anyHost(), upTo(duration));
    }
    if (first.isOneWayPartition()) {
      Waits.pause(duration);
    } else if (await(duration, () -> cluster.failovers() > failovers)) {
      pause(Duration.ofMillis(500), 6);
    }
    List<Client> bystanders =
        alone && first.isOneWayPartition() ? bystanders(workload, first, victim) : List.of();
    repair();
    awaitService(workload.probes());
    bystanders.forEach(this::recordPause);
  }

  private Fault anyFault() {
    List<Fault> choice =
        plan.faults().isEmpty() && random.chance(0.6) ? DEPOSING : plan.faultsOrAll();
    return choice.get(random.nextInt(choice.size()));
  }

  /** A fault that no timeout must detect is seldom worth a long wait. */
  private Duration durationOf(Fault fault) {
    boolean brief = fault.isNoticedAtOnce() && random.chance(0.9);
    return upTo(Duration.ofSeconds(brief ? 1 : random.chance(0.3) ? 15 : 6));
  }

  private void inject(Fault fault, Host victim, Duration duration) {
    String details = fault.inject(cluster, victim, duration, random);
    LOG.info("FAULT {} on {} for up to {} ms {}", fault, victim, duration.toMillis(), details);
  }

  private void repair() {
    LOG.info("REPAIR");
    cluster.repair();
  }

  private void awaitService(List<Client> clients) {
    long since = System.nanoTime();
    BooleanSupplier served = () -> cluster.isWhole() && stalled(clients, since).isEmpty();
    if (!await(RECOVERY_LIMIT, served)) {
      throw new AssertionError(
          "no service %d s after the repair: the nodes are %s, and these clients stall: %s"
              .formatted(RECOVERY_LIMIT.toSeconds(), cluster, stalled(clients, since)));
    }
  }

  private static List<Client> stalled(List<Client> clients, long sinceNanos) {
    return clients.stream().filter(each -> !each.progress().succeededAfter(sinceNanos)).toList();
  }

  /** The proxies at the ends of a partition may have no way to the primary while it lasts. */
  private List<Client> bystanders(Workload workload, Fault partition, Host victim) {
    List<SqlPort> proxies =
        cluster.hosts().stream()
            .filter(host -> host != victim)
            .filter(host ->
                partition != Fault.DROP_LINK
                    || cluster.tcp().isIntact(host.machine(), victim.machine()))
            .map(Host::proxy)
            .toList();
    return workload.probes().stream().filter(client -> proxies.contains(client.port())).toList();
  }

  private void recordPause(Client client) {
    Duration pause = client.progress().longestPause(System.nanoTime());
    LOG.info("{} paused for {} ms", client, pause.toMillis());
    require(
        pause.compareTo(PARTITION_PAUSE_LIMIT) <= 0,
        "%s paused for %d ms under a one-way partition".formatted(client, pause.toMillis()));
    partitionPause = pause.compareTo(partitionPause) > 0 ? pause : partitionPause;
  }

  /** Kills the nodes, and runs the checks of {@code polarj check}, which include a recovery. */
  private void checkStoredData() {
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

  private Host anyHost() {
    return cluster.hosts().get(random.nextInt(cluster.hosts().size()));
  }

  /** Pauses for up to the limit, after halving it fewer than {@code halvings} times. */
  private void pause(Duration limit, int halvings) {
    LockSupport.parkNanos(upTo(limit).toNanos() >> random.nextInt(halvings));
  }

  private Duration upTo(Duration limit) {
    return Duration.ofNanos(random.nextLong(limit.toNanos() + 1));
  }

  private static boolean await(Duration limit, BooleanSupplier condition) {
    long start = System.nanoTime();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - start > limit.toNanos()) {
        return false;
      }
      LockSupport.parkNanos(POLL.toNanos());
    }
    return true;
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new AssertionError(otherwise);
    }
  }
}
