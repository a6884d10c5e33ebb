package io.polarj.verify.sim.cluster;

import io.polarj.platform.random.RandomStream;
import io.polarj.server.config.ClientKeys;
import io.polarj.testbed.campaign.Fault;
import io.polarj.testbed.site.SqlPort;
import io.polarj.verify.sim.os.SimProcess;
import io.polarj.verify.workload.ListAppendClients;
import io.polarj.verify.workload.PauseLimit;
import io.polarj.verify.workload.ProxyClients;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** The clients of one database, and the cluster that their connections currently reach. */
@NullMarked
final class Database {
  private static final int ROUNDS_PER_CHECK = 50;

  private final List<SqlPort> ports;
  private final ProxyClients clients;
  private Cluster cluster;

  /** Creates the tables and starts the clients. */
  Database(
      Cluster cluster,
      Plan plan,
      Predicate<Host> unaffected,
      PauseLimit pauses,
      RandomStream random) {
    this.cluster = cluster;
    ports = cluster.hosts().stream().map(Host::proxy).toList();
    Duration think = Duration.ofMillis(200L << random.nextInt(2));
    clients =
        new ProxyClients(
            new ListAppendClients(ports.getFirst(), random.chance(0.5)),
            ports,
            port -> unaffected.test(hostOf(port)),
            new ProxyClients.Pace(think, think, Cluster.RECOVERY_LIMIT, ROUNDS_PER_CHECK),
            pauses,
            random);
    Duration primaryWait = cluster.pool().settings().get(ClientKeys.PROXY_PRIMARY_WAIT);
    Duration onFastClock = primaryWait.multipliedBy(9).dividedBy(10);
    clients.addCounters(onFastClock, this::hasEnded);
    clients.addTransactions();
    clients.addVectorSearches();
    // Their snapshots hold purge back, which would hide its faults in every run.
    List<Fault> faults = plan.weightedFaults();
    if (faults.contains(Fault.SWITCHOVER)) {
      clients.addIdleTransactions(faults.size() > 1 || plan.layout() == Layout.STANDBY);
    }
  }

  /** Tells whether the proxy that now listens at the port has died since. */
  private BooleanSupplier hasEnded(SqlPort port) {
    SimProcess proxy = hostOf(port).process(Host.Role.PROXY);
    return () -> !proxy.alive();
  }

  Cluster cluster() {
    return cluster;
  }

  ProxyClients clients() {
    return clients;
  }

  /** The host that a client's new connection reaches. */
  Host hostOf(SqlPort port) {
    return cluster.hosts().get(ports.indexOf(port));
  }

  /** Sends new connections to another site. The clients' expectations stay the same. */
  void moveTo(Cluster next) {
    for (int i = 0; i < ports.size(); i++) {
      Substitutes.moveClients(cluster.hosts().get(i).machine(), next.hosts().get(i).machine());
    }
    cluster = next;
  }
}
