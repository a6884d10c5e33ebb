package io.polarj.tools.sim.cluster;

import io.polarj.platform.random.RandomStream;
import io.polarj.polarctrl.client.PolarCtrlClient;
import io.polarj.polarctrl.client.TopologyClient;
import io.polarj.polarctrl.config.CtrlSettings;
import io.polarj.polarctrl.server.PolarCtrlServer;
import io.polarj.polarctrl.store.MemoryCtrlStore;
import io.polarj.polarctrl.topology.MemberState;
import io.polarj.polarctrl.topology.TopologyAction;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.server.config.TopologyFile;
import io.polarj.server.role.VolumeAccess;
import io.polarj.tools.sim.os.Machine;
import io.polarj.tools.sim.os.SimOs;
import io.polarj.tools.sim.os.SimProcess;
import io.polarj.tools.sim.os.Tcp;
import io.polarj.tools.support.Waits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Three {@link Host}s, and PolarCtrl on a fourth machine. The operator's process, which creates it,
 * watches the topology from a machine that no fault hits.
 */
@NullMarked
final class Cluster {
  private static final Logger LOG = LoggerFactory.getLogger(Cluster.class);
  private static final String TOPOLOGY =
      """
      cluster.id = 51
      [host ctrl]
      id = 9
      address = 127.0.0.9
      roles = polarctrl
      """;
  private static final String HOST =
      """
      [host host%1$d]
      id = %1$d
      address = 127.0.0.%1$d
      roles = storage, database, proxy
      """;

  private final SimOs os;
  private final Tcp tcp;
  private final Settings settings;
  private final ClusterIdentity identity;
  private final List<Host> hosts = new ArrayList<>();
  private final Machine ctrlMachine;
  private final MemoryCtrlStore ctrlStore = new MemoryCtrlStore();
  private final TopologyClient topology;
  private @Nullable TopologyView view;
  private long servedTerm;
  private int failovers = -1;

  Cluster(SimOs os, Tcp tcp, Settings settings, RandomStream random) {
    this.os = os;
    this.tcp = tcp;
    this.settings = settings;
    TopologyFile file = topologyFile();
    identity = file.identity("ctrl");
    ctrlMachine = tcp.attach(new Machine(os, "ctrl", identity.host()));
    for (String name : List.of("host1", "host2", "host3")) {
      ClusterIdentity own = file.identity(name);
      Machine machine = tcp.attach(new Machine(os, name, own.host()));
      hosts.add(new Host(tcp, machine, own, settings, random.split(name)));
    }
    topology =
        new TopologyClient(
            os.process().loop(),
            operatorNetwork(),
            identity.polarCtrl(),
            identity.volume(),
            random.nextLong(),
            this::observe);
  }

  private static TopologyFile topologyFile() {
    try {
      return TopologyFile.parse(
          Path.of(TopologyFile.FILE),
          TOPOLOGY + HOST.formatted(1) + HOST.formatted(2) + HOST.formatted(3));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private MessageNetwork operatorNetwork() {
    return new MessageNetwork(tcp, os.process(), os.process().loop());
  }

  private void observe(TopologyView next) {
    view = next;
    if (next.servingPrimary().isPresent() && term() > servedTerm) {
      servedTerm = term();
      failovers++;
      LOG.info("{} is the primary of term {}", primary().orElseThrow(), servedTerm);
    }
  }

  /** Starts storage, creates the volume, and starts the other roles. */
  void create() {
    startPolarCtrl();
    hosts.forEach(host -> host.start(Host.Role.CHUNKSERVER));
    PolarCtrlClient polarCtrl =
        new PolarCtrlClient(os.process().loop(), operatorNetwork(), identity.polarCtrl());
    Waits.retry("no volume", () -> VolumeAccess.findOrCreate(polarCtrl, identity, settings));
    repair();
  }

  /** Ends all faults but freezes, which end by themselves, and starts whatever does not run. */
  void repair() {
    tcp.heal();
    startPolarCtrl();
    for (Host host : hosts) {
      if (!host.machine().hasPower()) {
        host.machine().restorePower();
      }
      host.disk().full(false);
      host.disk().latency(HostDisk.LATENCY);
      List.of(Host.Role.values()).forEach(host::start);
    }
  }

  private void startPolarCtrl() {
    if (!ctrlMachine.processes().isEmpty()) {
      return;
    }
    SimProcess process = ctrlMachine.start("polarctrl");
    var _ =
        PolarCtrlServer.start(
                process.loop(),
                new MessageNetwork(tcp, process, process.loop()),
                identity.polarCtrl(),
                ctrlStore,
                CtrlSettings.forCluster(identity.clusterId()).withMoves(settings.moves()))
            .whenComplete((_, error) -> {
              if (error != null) {
                os.fail("PolarCtrl did not start", error);
              }
            });
  }

  Tcp tcp() {
    return tcp;
  }

  ClusterIdentity identity() {
    return identity;
  }

  List<Host> hosts() {
    return hosts;
  }

  Machine ctrlMachine() {
    return ctrlMachine;
  }

  /** The host of the primary that serves, as far as the operator knows. */
  Optional<Host> primary() {
    return Optional.ofNullable(view)
        .flatMap(TopologyView::servingPrimary)
        .flatMap(node -> hosts.stream().filter(h -> h.nodeName().equals(node.name())).findAny());
  }

  private long term() {
    return Objects.requireNonNull(view).topology().appointment().term();
  }

  /** Whether PolarCtrl knows a primary and two replicas that serve. */
  boolean isWhole() {
    return primary().isPresent()
        && view != null
        && view.states().values().stream().filter(MemberState.REPLICA::equals).count() == 2;
  }

  /** The number of times that a primary has begun to serve after another. */
  int failovers() {
    return Math.max(0, failovers);
  }

  /** Does what a supervisor does when the process of its node has ended. */
  void reportExit(Host host) {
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
