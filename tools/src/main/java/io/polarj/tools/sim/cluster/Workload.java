package io.polarj.tools.sim.cluster;

import io.polarj.platform.random.RandomStream;
import io.polarj.server.config.ClientKeys;
import io.polarj.tools.history.ClientThreads;
import io.polarj.tools.history.ClientThreads.Client;
import io.polarj.tools.history.ListAppendClients;
import io.polarj.tools.history.ProxyCounter;
import io.polarj.tools.history.SqlPort;
import io.polarj.tools.sim.os.SimProcess;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** The JDBC clients of all proxies of one database. */
@NullMarked
final class Workload {
  private static final List<String> ENGINES = List.of("InnoDB", "XENGINE");
  private static final Duration REPORT_PAUSE = Duration.ofMillis(500);
  private static final Duration DDL_PAUSE = Duration.ofSeconds(4);

  private final List<SqlPort> ports;
  private final SqlPort firstPort;
  private final ListAppendClients lists;
  private final ClientThreads threads;
  private final List<Ledger> ledgers = new ArrayList<>();
  private final List<IdleTransactions> idle = new ArrayList<>();

  /** The clients that wait for no other's locks, so that their pauses are the cluster's. */
  private final List<Client> probes = new ArrayList<>();

  private Cluster cluster;

  /** Creates the tables and starts the clients. */
  Workload(Cluster cluster, Plan plan, RandomStream random) {
    List<Fault> faults = plan.faultsOrAll();
    this.cluster = cluster;
    ports = cluster.hosts().stream().map(Host::proxy).toList();
    firstPort = ports.getFirst();
    lists = new ListAppendClients(firstPort, random.chance(0.5));
    threads = lists.threads();
    for (String engine : ENGINES) {
      ledgers.add(new Ledger(firstPort, engine, random.split(engine)));
    }
    Duration think = Duration.ofMillis(200L << random.nextInt(2));
    for (SqlPort port : ports) {
      lists.writeToProxy(port, think);
      probes.add(lists.probe(port, think));
      probes.addAll(lists.readFrom("a proxy", port, think));
    }
    firstPort.execute(
        "CREATE TABLE IF NOT EXISTS trial.instance_" + cluster.identity().volume() + " (id INT)");
    ports.forEach(port -> startCounter(port, think));
    // Their snapshots hold purge back, which would hide its faults in every run.
    for (String engine : faults.contains(Fault.SWITCHOVER) ? ENGINES : List.<String>of()) {
      IdleTransactions clients =
          new IdleTransactions(
              firstPort,
              engine,
              faults.size() > 1 || plan.layout() == Layout.STANDBY,
              random.split("idle " + engine));
      idle.add(clients);
      threads.start("idle transaction", anyOf(ports, random), think, clients::holder);
      threads.start("rival", anyOf(ports, random), think, clients::rival);
    }
    for (Ledger ledger : ledgers) {
      threads.start("transfer", anyOf(ports, random), think, ledger::transfers);
      threads.start("report", anyOf(ports, random), REPORT_PAUSE, ledger::reports);
      threads.start("DDL", anyOf(ports, random), DDL_PAUSE, ledger::definitions);
    }
  }

  /** A finding ends the client's thread, and with it the run. */
  private void startCounter(SqlPort port, Duration think) {
    Duration primaryWait = cluster.pool().settings().get(ClientKeys.PROXY_PRIMARY_WAIT);
    Duration onFastClock = primaryWait.multipliedBy(9).dividedBy(10);
    ProxyCounter counter =
        new ProxyCounter(
            port,
            hostOf(port).toString(),
            onFastClock,
            finding -> {
              throw new AssertionError(finding);
            });
    threads.start(
        "counter",
        port,
        think,
        statement -> {
          SimProcess proxy = hostOf(port).process(Host.Role.PROXY);
          requireOwnInstance(statement);
          return counter.increments(statement, () -> !proxy.alive());
        });
  }

  /** Instances have the same tables otherwise, so a later mix-up breaks the counter. */
  private void requireOwnInstance(Statement statement) throws SQLException {
    String own = cluster.identity().volume();
    try (ResultSet rows = statement.executeQuery("SHOW TABLES FROM trial LIKE 'instance%'")) {
      if (!rows.next() || !rows.getString(1).equals("instance_" + own) || rows.next()) {
        throw new AssertionError("a client of instance " + own + " has reached another database");
      }
    }
  }

  Cluster cluster() {
    return cluster;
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

  void forgetReadsSince(long nanos) {
    lists.forgetReadsSince(nanos);
  }

  private static SqlPort anyOf(List<SqlPort> ports, RandomStream random) {
    return ports.get(random.nextInt(ports.size()));
  }

  List<Client> probes() {
    return probes;
  }

  List<Client> all() {
    return threads.all();
  }

  /** Makes most clients begin an operation now, so that a fault meets them in the middle of one. */
  void burst(RandomStream random) {
    all().stream().filter(_ -> random.chance(0.6)).forEach(threads::hurry);
  }

  int carriedTransactions() {
    return idle.stream().mapToInt(IdleTransactions::carried).sum();
  }

  long commits() {
    return lists.commits();
  }

  Map<String, Long> errors() {
    return threads.errors();
  }

  /** Suspends the clients, and checks their history against the tables. */
  void suspendAndCheck() {
    threads.suspend();
    lists.check();
    ledgers.forEach(ledger -> firstPort.retry(statement -> ledger.checksum(statement, "")));
  }

  void resume() {
    threads.resume();
  }
}
