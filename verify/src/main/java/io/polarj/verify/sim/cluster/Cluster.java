package io.polarj.verify.sim.cluster;

import io.polarj.platform.random.RandomStream;
import io.polarj.polarctrl.client.TopologyClient;
import io.polarj.polarctrl.topology.MemberState;
import io.polarj.polarctrl.topology.TopologyAction;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.testbed.support.Waits;
import io.polarj.verify.sim.os.Machine;
import io.polarj.verify.sim.os.Tcp;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One instance, on the {@link Host}s of a {@link Pool}. The operator's process, which creates it,
 * watches the topology from a machine that no fault hits.
 */
@NullMarked
final class Cluster {
  private static final Logger LOG = LoggerFactory.getLogger(Cluster.class);

  /** After a repair, all nodes must work again within this time, and then all clients. */
  static final Duration RECOVERY_LIMIT = Duration.ofSeconds(40);

  static final Duration POLL = Duration.ofMillis(20);

  private final Pool pool;
  private final ClusterIdentity identity;
  private final List<Host> hosts;
  private final TopologyClient topology;
  private @Nullable TopologyView view;
  private long servedTerm;
  private int failovers = -1;

  /** {@code instance} turns a host's view of the pool into its view of this instance. */
  Cluster(Pool pool, UnaryOperator<ClusterIdentity> instance, RandomStream random) {
    this.pool = pool;
    identity = instance.apply(pool.identity());
    hosts =
        pool.hosts().stream()
            .map(
                host -> new Host(pool.tcp(), host, instance.apply(host.cluster()), pool.settings()))
            .toList();
    topology = pool.watch(identity.instance().election(), random.nextLong(), this::observe);
  }

  private void observe(TopologyView next) {
    view = next;
    if (next.servingPrimary().isPresent() && term() > servedTerm) {
      servedTerm = term();
      failovers++;
      LOG.info("{} is the primary of term {}", primary().orElseThrow(), servedTerm);
    }
  }

  /** Starts the nodes and proxies that do not run. */
  void start() {
    hosts.forEach(host -> List.of(Host.Role.values()).forEach(host::start));
  }

  /** Ends all faults but freezes, which end by themselves, and starts whatever does not run. */
  void repair() {
    tcp().heal();
    pool.repair();
    start();
  }

  Pool pool() {
    return pool;
  }

  Tcp tcp() {
    return pool.tcp();
  }

  ClusterIdentity identity() {
    return identity;
  }

  List<Host> hosts() {
    return hosts;
  }

  Host hostOn(Machine machine) {
    return hosts.stream().filter(host -> host.machine() == machine).findAny().orElseThrow();
  }

  Machine ctrlMachine() {
    return pool.ctrlMachine();
  }

  /** The host of the primary that serves, as far as the operator knows. */
  Optional<Host> primary() {
    return Optional.ofNullable(view)
        .flatMap(TopologyView::servingPrimary)
        .flatMap(node -> hostOf(node.name()));
  }

  /** The host of the primary, which may not serve yet. */
  Optional<Host> appointed() {
    return Optional.ofNullable(view)
        .flatMap(known -> hostOf(known.topology().appointment().node()));
  }

  private Optional<Host> hostOf(String node) {
    return hosts.stream().filter(host -> host.nodeName().equals(node)).findAny();
  }

  private long term() {
    return Objects.requireNonNull(view).topology().appointment().term();
  }

  /** Whether PolarCtrl knows that a primary and all replicas serve. */
  boolean isWhole() {
    return primary().isPresent()
        && view != null
        && view.states().values().stream().filter(MemberState.REPLICA::equals).count()
            == hosts.size() - 1;
  }

  void awaitWhole() {
    Waits.within(
        RECOVERY_LIMIT,
        () -> "not all nodes serve after %d s: %s".formatted(RECOVERY_LIMIT.toSeconds(), this),
        POLL,
        this::isWhole);
  }

  /** The number of times that a primary has begun to serve after another. */
  int failovers() {
    return Math.max(0, failovers);
  }

  /** Kills the host's node, and reports that as its supervisor would. */
  void killNode(Host host) {
    host.process(Host.Role.NODE).kill();
    var _ =
        topology.send(TopologyAction.EXITED, host.nodeName(), host.process(Host.Role.NODE).pid());
  }

  /** PolarCtrl may refuse it. */
  void requestSwitchover() {
    var _ = topology.send(TopologyAction.SWITCHOVER, "", term());
  }

  @Override
  public String toString() {
    return view == null ? "PolarCtrl does not answer" : view.states().toString();
  }
}
