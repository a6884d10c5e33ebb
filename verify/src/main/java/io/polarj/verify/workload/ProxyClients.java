package io.polarj.verify.workload;

import io.polarj.platform.random.RandomStream;
import io.polarj.testbed.campaign.Fault;
import io.polarj.testbed.campaign.Round;
import io.polarj.testbed.campaign.Workload;
import io.polarj.testbed.site.SqlPort;
import io.polarj.testbed.support.Waits;
import io.polarj.verify.workload.ClientThreads.Client;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * The JDBC clients of one database, real or simulated: list appends on every proxy, and the clients
 * that the campaign adds. The proxies that a round's faults do not affect must keep serving.
 */
@NullMarked
public final class ProxyClients implements Workload {
  /**
   * The timing of the clients and of their checks.
   *
   * @param think the time between two operations of a client
   * @param probeThink the same for the writers whose pauses are measured
   * @param progressLimit the longest wait for clients that must be served
   * @param roundsPerCheck the interval between checks of the history and the tables
   */
  public record Pace(
      Duration think, Duration probeThink, Duration progressLimit, int roundsPerCheck) {
    /** For real hosts, where a round takes much longer than its checks. */
    static Pace of(Duration think) {
      return new Pace(think, think.dividedBy(2), Waits.LIMIT, 1);
    }
  }

  private static final Duration BURST = Duration.ofMillis(10);
  private static final List<String> ENGINES = List.of("InnoDB", "XENGINE");

  private final ListAppendClients lists;
  private final ClientThreads threads;
  private final List<SqlPort> proxies;
  private final Predicate<SqlPort> unaffected;
  private final Pace pace;
  private final PauseLimit pauses;
  private final RandomStream random;
  private final List<Consumer<SqlPort>> checks = new ArrayList<>();
  private final List<IdleTransactions> idle = new ArrayList<>();
  private final List<Client> writers = new ArrayList<>();

  /** The clients that wait for no other's locks, so that their pauses are the cluster's. */
  private final List<Client> probes = new ArrayList<>();

  /** {@code unaffected} selects the proxies that must serve during the current round's faults. */
  public ProxyClients(
      ListAppendClients lists,
      List<SqlPort> proxies,
      Predicate<SqlPort> unaffected,
      Pace pace,
      PauseLimit pauses,
      RandomStream random) {
    this.lists = lists;
    this.proxies = proxies;
    this.unaffected = unaffected;
    this.pace = pace;
    this.pauses = pauses;
    this.random = random;
    threads = lists.threads();
    for (SqlPort proxy : proxies) {
      writers.add(lists.writeToProxy(proxy, pace.think()));
      probes.add(lists.probe(proxy, pace.probeThink()));
      probes.addAll(lists.readFrom("a proxy", proxy, pace.think()));
    }
  }

  /** See {@link Counters#start} for {@code excuse}. */
  public Counters addCounters(Duration primaryWait, Function<SqlPort, BooleanSupplier> excuse) {
    Counters counters = new Counters(proxies, primaryWait);
    counters.start(threads, pace.think(), excuse);
    checks.add(counters::check);
    return counters;
  }

  /** Adds the clients that every full campaign has, on tables of both engines. */
  public void addTransactions() {
    for (String engine : ENGINES) {
      add(new Ledger(engine, random.split("ledger " + engine)));
      add(new ModelledTransactions(engine, random.split("model " + engine)));
    }
    add(new HotRows(ENGINES.get(random.nextInt(ENGINES.size())), random.split("hot rows")));
  }

  /** They need format level 0.7. */
  public void addVectorSearches() {
    add(new NearestRows(ENGINES.get(random.nextInt(ENGINES.size())), random.split("nearest rows")));
  }

  /** They read the counters. {@code mayFail}: whether there are faults other than switchovers. */
  public void addIdleTransactions(boolean mayFail) {
    for (String engine : ENGINES) {
      idle.add(new IdleTransactions(engine, mayFail, random.split("idle " + engine)));
      add(idle.getLast());
    }
  }

  private void add(ClientGroup group) {
    group.start(
        proxies.getFirst(),
        (label, slowdown, activity) ->
            threads.start(
                label,
                proxies.get(random.nextInt(proxies.size())),
                pace.think().multipliedBy(slowdown),
                activity));
    checks.add(group::check);
  }

  public ListAppendClients lists() {
    return lists;
  }

  public List<Client> probes() {
    return List.copyOf(probes);
  }

  /** The number of idle transactions that have committed on another node than they began on. */
  public int carriedTransactions() {
    return idle.stream().mapToInt(IdleTransactions::carried).sum();
  }

  @Override
  public void beforeFaults(Round round) {
    if (round.has(Fault.IDLE)) {
      threads.suspend();
      Waits.pause(round.idle());
    } else {
      Waits.pause(round.lead());
      burst();
    }
    threads.restartPauses();
  }

  /** Makes most clients begin an operation, so that a fault meets them in the middle of one. */
  public void burst() {
    threads.all().stream().filter(_ -> random.chance(0.6)).forEach(threads::hurry);
    LockSupport.parkNanos(random.nextLong(BURST.toNanos()) >> random.nextInt(4));
  }

  @Override
  public void injected(Round round, Fault fault) {
    if (round.has(Fault.IDLE) && fault == round.faults().getLast()) {
      threads.resume();
    }
  }

  /** Waits until the unaffected proxies serve reads and writes. */
  @Override
  public void duringFaults(Round round) {
    List<Client> clients = new ArrayList<>(unaffected(probes));
    if (!round.mayKeepLocks()) {
      clients.addAll(unaffected(writers));
    }
    threads.awaitProgress(clients, pace.progressLimit());
  }

  @Override
  public void awaitProgress() {
    threads.awaitProgress(probes, pace.progressLimit());
  }

  @Override
  public void checkRound(Round round) {
    pauses.record(round.number(), unaffected(probes));
    if (round.number() % pace.roundsPerCheck() == 0) {
      check();
    }
  }

  /** Requires the progress of all clients, and checks their history against the tables. */
  public void check() {
    threads.awaitProgress(threads.all(), pace.progressLimit());
    threads.suspend();
    lists.check();
    checks.forEach(check -> check.accept(proxies.getFirst()));
    threads.resume();
  }

  @Override
  public void close() {
    lists.close();
  }

  @Override
  public void finish() {
    lists.printErrors();
  }

  private List<Client> unaffected(List<Client> clients) {
    return clients.stream().filter(client -> unaffected.test(client.port())).toList();
  }
}
