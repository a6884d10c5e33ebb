package io.polarj.server.cluster;

import io.polarj.polarctrl.topology.Appointment;
import io.polarj.polarctrl.topology.Member;
import io.polarj.polarctrl.topology.TopologyAction;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.node.NodeSpec;
import io.polarj.server.role.Networks;
import io.polarj.server.role.Role;
import io.polarj.server.route.ClientRouter;
import io.polarj.server.route.Handoff;
import io.polarj.server.route.TopologyRoutes;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the database nodes of {@code polarj up} and owns their client ports. It follows PolarCtrl's
 * topology: it routes clients to the current primary, and starts or stops the nodes that operators
 * add or remove.
 */
final class NodeSupervisor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NodeSupervisor.class);

  /** Starts nodes in this process or in processes of their own. */
  interface Launcher {
    /** Returns once the node serves. {@code onExit} gets the pid of each process that exits. */
    Role launch(NodeSpec spec, LongConsumer onExit);
  }

  private final Ports ports;
  private final Launcher launcher;
  private final TopologyConnection topology;
  private final ClientRouter router;
  private final Map<String, Role> nodes = new ConcurrentHashMap<>();
  private final ExecutorService changes =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().daemon().name("node-supervisor").factory());
  private volatile Appointment appointment;

  NodeSupervisor(
      ClusterIdentity cluster, Networks networks, Ports ports, Handoff handoff, Launcher launcher) {
    this.ports = ports;
    this.launcher = launcher;
    topology = new TopologyConnection(cluster, networks);
    router = new ClientRouter(ports.host(), handoff);
  }

  /** Starts the primary, then the replicas. Returns their descriptions. */
  List<String> start(Consumer<String> progress) {
    progress.accept("volume, primary");
    // This process holds the data directory's lock, so the stored nodes are from an earlier run.
    long term = topology.view().topology().appointment().term();
    appointment = topology.execute(TopologyAction.RESET, "", term).topology().appointment();
    topology.observe(this::follow);
    nodes.put(NodeSpec.name(0), launch(0, ports.primary()));
    if (ports.readers() > 0) {
      progress.accept(ports.readers() == 1 ? "replica 1" : "replicas 1 to " + ports.readers());
    }
    List<Role> replicas =
        EmbeddedCluster.startTogether(
            ports.readers(), number -> launch(number, ports.replica(number)));
    for (int number = 1; number <= ports.readers(); number++) {
      nodes.put(NodeSpec.name(number), replicas.get(number - 1));
    }
    IntStream.rangeClosed(ports.primary(), ports.readOnlyPrimary()).forEach(router::listen);
    return IntStream.rangeClosed(0, ports.readers())
        .mapToObj(number -> nodes.get(NodeSpec.name(number)).describe())
        .toList();
  }

  private Role launch(int number, int port) {
    NodeSpec spec = new NodeSpec(number, port, ports.primary(), true);
    return launcher.launch(spec, pid -> topology.reportExit(spec.name(), pid));
  }

  private void follow(TopologyView view) {
    Appointment next = view.topology().appointment();
    if (next.term() < appointment.term()) {
      return; // PolarCtrl has lost its database and is relearning the topology.
    }
    router.route(
        new TopologyRoutes(view, _ -> true, ports.primary(), ports.readOnlyPrimary()),
        !next.equals(appointment));
    appointment = next;
    changes.execute(this::applyMembershipChanges);
  }

  private void applyMembershipChanges() {
    for (Member member : topology.view().topology().members()) {
      try {
        if (member.phase() == Member.Phase.REQUESTED && !nodes.containsKey(member.name())) {
          add(member.name());
        } else if (member.phase() == Member.Phase.REMOVING) {
          remove(member.name(), member.sqlAddress().port());
        }
      } catch (RuntimeException e) {
        LOG.error("cannot add or remove {}: {}", member.name(), e.getMessage(), e);
      }
    }
  }

  private void add(String name) {
    int port = 0;
    try {
      port = ports.firstFree();
      router.listen(port);
      nodes.put(name, launch(NodeSpec.numberOf(name), port));
    } finally {
      if (!nodes.containsKey(name)) {
        remove(name, port);
      }
    }
  }

  private void remove(String name, int port) {
    if (port != ports.primary()) {
      router.stopListening(port);
    }
    Role node = nodes.remove(name);
    if (node != null) {
      node.close();
    }
    topology.execute(TopologyAction.FORGET, name, 0);
  }

  /** Stops the primary last, so that shutting down causes no failover. */
  @Override
  public void close() {
    topology.observe(_ -> {});
    changes.shutdownNow();
    changes.close();
    ArrayDeque<AutoCloseable> order = new ArrayDeque<>();
    nodes.forEach((name, node) -> {
      if (name.equals(appointment.node())) {
        order.addLast(node);
      } else {
        order.addFirst(node);
      }
    });
    order.addFirst(router);
    order.addLast(topology);
    EmbeddedCluster.stop(order);
  }
}
