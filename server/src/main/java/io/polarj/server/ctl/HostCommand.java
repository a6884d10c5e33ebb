package io.polarj.server.ctl;

import io.polarj.polarctrl.client.BlockingPolarCtrl;
import io.polarj.polarctrl.store.NodeAdmin;
import io.polarj.polarctrl.topology.Member;
import io.polarj.polarctrl.topology.TopologyAction;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import io.polarj.polarctrl.view.NodeState;
import io.polarj.polarctrl.view.NodeView;
import io.polarj.polarctrl.view.StoreView;
import io.polarj.server.admin.StorageAdmin;
import io.polarj.server.cluster.TopologyConnection;
import io.polarj.server.command.DataOption;
import io.polarj.server.command.RemoteCtrl;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.FailoverKeys;
import io.polarj.server.config.Host;
import io.polarj.server.config.NodeRemoval;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.health.ClusterFacts;
import io.polarj.server.health.ClusterHealth;
import io.polarj.server.health.Finding;
import io.polarj.server.role.CtrlLogDirectory;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code polarj host}: maintenance of the hosts of a running multi-host cluster. */
@Command(
    name = "host",
    mixinStandardHelpOptions = true,
    description = "Drain a host of a multi-host cluster, or wait until one can be restarted.")
public final class HostCommand {
  private static final Duration NODE_LIMIT = Duration.ofMinutes(2);
  private static final long POLL_MILLIS = 250;

  /** Spans a few reports, so that none from before a restart is trusted. */
  private static final int STABLE_POLLS = 8;

  @Spec private CommandSpec spec;

  @Command(
      name = "wait",
      mixinStandardHelpOptions = true,
      description =
          "Wait until all copies are current and spread over the hosts and zones, and every"
              + " database node serves.")
  void await(
      @Mixin DataOption data,
      @Option(
              names = "--local",
              description = "Wait only for this host's chunks, PolarCtrl and database nodes.")
          boolean local,
      @Option(
              names = "--timeout",
              paramLabel = "SECONDS",
              defaultValue = "600",
              description = "Exit with 1 after this time (default: 600).")
          int seconds)
      throws InterruptedException {
    try (TopologyConnection topology = RemoteCtrl.topology(data.path());
        StorageAdmin storage = new StorageAdmin(data.path());
        InstanceMaintenance instances =
            new InstanceMaintenance(data.path(), new BlockingPolarCtrl(topology.polarCtrl()))) {
      ClusterIdentity cluster = RemoteCtrl.running(data.path());
      if (local) {
        LocalHealth health = new LocalHealth(cluster.hosts().self());
        NodeRemoval removal = new NodeRemoval(data.path());
        waitFor(
            () -> {
              String problem = health.problem(storage, topology.view(), removal.isRecorded());
              return problem.isEmpty() ? instances.localProblem() : problem;
            },
            STABLE_POLLS,
            seconds);
        out().println("this host has joined the cluster");
        return;
      }
      List<Finding> limits = new ArrayList<>();
      waitFor(
          () -> {
            String problem = problem(cluster, storage, topology, limits);
            return problem.isEmpty() ? instances.problem() : problem;
          },
          STABLE_POLLS,
          seconds);
      cluster
          .hosts()
          .queryOthers(instances::warnings)
          .forEach(line -> out().println("warning: " + line));
      if (limits.isEmpty()) {
        boolean alone = cluster.hosts().otherAddresses().isEmpty();
        out().println("the cluster is healthy" + (alone ? "" : "; one host can be stopped"));
      } else {
        out().println("every copy is current and every node serves, but");
        limits.forEach(limit -> out().println("  " + limit.text()));
      }
    }
  }

  /** The first problem that waiting can end. Without one, {@code limits} receives the others. */
  private static String problem(
      ClusterIdentity cluster,
      StorageAdmin storage,
      TopologyConnection topology,
      List<Finding> limits) {
    List<Finding> findings;
    try {
      findings =
          ClusterHealth.findings(
              ClusterFacts.read(cluster, storage, topology.polarCtrl(), topology.view()));
    } catch (IOException e) {
      return "PolarCtrl does not answer: " + e.getMessage();
    }
    if (!findings.isEmpty() && findings.getFirst().level() != Finding.Level.LIMITED) {
      return findings.getFirst().problem() + "; see `polarj status`";
    }
    limits.clear();
    limits.addAll(findings);
    return "";
  }

  @Command(
      name = "drain",
      mixinStandardHelpOptions = true,
      description = "Move a host's data to the other hosts, and remove its database node.")
  void drain(
      @Mixin DataOption data,
      @Parameters(paramLabel = "HOST", description = "Its name in the topology.") String name,
      @Option(
              names = "--timeout",
              paramLabel = "SECONDS",
              defaultValue = "86400",
              description = "Exit with 1 after this time; the moves continue (default: a day).")
          int seconds)
      throws InterruptedException {
    ClusterIdentity cluster = RemoteCtrl.running(data.path());
    Host host = cluster.hosts().named(name);
    try (TopologyConnection topology = RemoteCtrl.topology(data.path());
        StorageAdmin storage = new StorageAdmin(data.path());
        InstanceMaintenance instances =
            new InstanceMaintenance(data.path(), new BlockingPolarCtrl(topology.polarCtrl()))) {
      Settings settings = Settings.read(data.path());
      requireSpareHosts(host, storage.nodes(), settings.copies());
      if (cluster.usesLog() && !remainingLogMembers(host, topology).isEmpty()) {
        requireSpareHostInZone(host, cluster, storage.nodes());
      }
      instances.drain(name, problem -> waitFor(problem, 1, seconds), out()::println);
      removeNode(host.node(), topology, settings.get(FailoverKeys.DRAIN_TIMEOUT));
      disksOf(host, storage).forEach(disk -> storage.decommission(disk.node()));
      waitFor(
          () -> {
            String problem = remainingReplicas(host, storage);
            return problem.isEmpty() && cluster.usesLog()
                ? remainingLogMembers(host, topology)
                : problem;
          },
          1,
          seconds);
      leaveStore(name, storage);
      out().printf("%s is drained; stop it, and remove it from the topology%n", name);
    }
  }

  /** A member that is gone would still count towards the majority. */
  private void leaveStore(String host, StorageAdmin storage) {
    boolean member =
        storage.store().filter(store -> store.kind() == StoreView.Kind.BUILT_IN).stream()
            .flatMap(store -> store.instances().stream())
            .anyMatch(instance -> instance.member() && instance.host().equals(host));
    if (member) {
      storage.removeStoreMember(host);
      out().println("removed " + host + " from PolarCtrl's store");
    }
  }

  /** A drain takes long, so it outlasts a takeover of PolarCtrl. */
  private static String remainingReplicas(Host host, StorageAdmin storage) {
    try {
      int left = disksOf(host, storage).stream().mapToInt(NodeView::replicas).sum();
      return left == 0
          ? ""
          : left + " chunk replicas are still on " + host.name() + "; see `polarj ctl plans`";
    } catch (StartException e) {
      return e.getMessage();
    }
  }

  /** The volume's writer moves them, once it sees that the host's disks are decommissioned. */
  private static String remainingLogMembers(Host host, TopologyConnection topology) {
    try {
      int left = new CtrlLogDirectory(topology.polarCtrl(), 0).membersOn(host.address()).size();
      return left == 0
          ? ""
          : "%d log nodes or page servers are still on %s; see `polarj status`"
              .formatted(left, host.name());
    } catch (IOException e) {
      return "PolarCtrl does not answer: " + e.getMessage();
    }
  }

  private static void requireSpareHostInZone(
      Host host, ClusterIdentity cluster, List<NodeView> nodes) {
    boolean found =
        cluster.hosts().running(Host.Role.STORAGE).stream()
            .filter(other -> !other.equals(host) && other.zone().equals(host.zone()))
            .anyMatch(other ->
                nodes.stream()
                    .anyMatch(node -> other.ownsChunkServer(node.node()) && inService(node)));
    if (!found) {
      throw new StartException(
          "the log members of %s need another storage host in zone %s; add one first"
              .formatted(host.name(), host.zone()));
    }
  }

  private static boolean inService(NodeView node) {
    return node.state() == NodeState.UP && node.admin().equals(NodeAdmin.IN_SERVICE.name());
  }

  private static List<NodeView> disksOf(Host host, StorageAdmin storage) {
    return storage.nodes().stream().filter(node -> host.ownsChunkServer(node.node())).toList();
  }

  private static void requireSpareHosts(Host host, List<NodeView> nodes, int copies) {
    long others =
        nodes.stream()
            .filter(node -> !host.ownsChunkServer(node.node()) && inService(node))
            .map(NodeView::failureDomain)
            .distinct()
            .count();
    if (others < copies) {
      throw new StartException(
          "only %d other storage hosts are in service, and the data needs %d; add a host first"
              .formatted(others, copies));
    }
  }

  private void removeNode(String node, TopologyConnection topology, Duration drainTimeout) {
    if (topology.view().topology().member(node).isEmpty()) {
      return;
    }
    if (topology.view().topology().appointment().node().equals(node)) {
      Member primary = topology.switchOver("", NODE_LIMIT.plus(drainTimeout));
      out().printf("%s is now the primary%n", primary.name());
    }
    TopologyView view = topology.execute(TopologyAction.REMOVE, node, 0);
    if (!view.states().containsKey(node)) {
      topology.execute(TopologyAction.FORGET, node, 0); // Its host may never come back to do so.
    }
    topology.await(
        next -> next.topology().member(node).isEmpty(), NODE_LIMIT, node + " did not stop");
    out().println("removed " + node);
  }

  /** Polls until there has been no problem for {@code stablePolls}, and prints each new one. */
  private void waitFor(Supplier<String> problem, int stablePolls, int seconds)
      throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    String shown = "";
    for (int stable = 0; stable < stablePolls; TimeUnit.MILLISECONDS.sleep(POLL_MILLIS)) {
      String now = problem.get();
      stable = now.isEmpty() ? stable + 1 : 0;
      if (!now.isEmpty() && System.nanoTime() - deadline > 0) {
        throw new StartException("after " + seconds + " s, " + now);
      }
      if (!now.isEmpty() && !now.equals(shown)) {
        out().println("waiting: " + now);
        shown = now;
      }
    }
  }

  private PrintWriter out() {
    return spec.commandLine().getOut();
  }
}
