package io.polarj.verify.sim.cluster;

import io.polarj.platform.loop.IdleMode;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.spill.SpillSpace;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.NodeSpec;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.node.DatabaseNode;
import io.polarj.server.node.NodeEnvironment;
import io.polarj.server.role.Networks;
import io.polarj.testbed.site.SqlPort;
import io.polarj.verify.sim.os.Machine;
import io.polarj.verify.sim.os.SimProcess;
import io.polarj.verify.sim.os.Tcp;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An instance's database node and proxy on one machine, each in a process of its own. */
@NullMarked
final class Host {
  private static final Logger LOG = LoggerFactory.getLogger(Host.class);
  private static final long RESTART_NANOS = 1_000_000_000;

  enum Role {
    NODE,
    PROXY
  }

  private final Tcp tcp;
  private final Machine machine;
  private final ClusterIdentity cluster;
  private final Settings settings;
  private final StorageHost storage;
  private final Map<Role, SimProcess> processes = new EnumMap<>(Role.class);

  Host(Tcp tcp, StorageHost storage, ClusterIdentity cluster, Settings settings) {
    this.tcp = tcp;
    this.storage = storage;
    this.cluster = cluster;
    this.settings = settings;
    machine = storage.machine();
  }

  Machine machine() {
    return machine;
  }

  ClusterIdentity cluster() {
    return cluster;
  }

  StorageHost storage() {
    return storage;
  }

  String nodeName() {
    return cluster.hosts().self().node();
  }

  SqlPort proxy() {
    return new SqlPort(machine.address(), SimProxy.port(cluster), "");
  }

  /** The role's most recent process. */
  SimProcess process(Role role) {
    return Objects.requireNonNull(processes.get(role));
  }

  /** Starts the role unless it runs. */
  void start(Role role) {
    SimProcess previous = processes.get(role);
    if (!machine.hasPower() || (previous != null && previous.alive())) {
      return;
    }
    SimProcess process = machine.start(role.name().toLowerCase(Locale.ROOT) + suffix());
    processes.put(role, process);
    switch (role) {
      case NODE -> process.spawn("main", () -> runNode(process));
      case PROXY -> process.loop().execute(() -> new SimProxy(tcp, process, cluster, settings));
    }
  }

  private void runNode(SimProcess process) {
    NodeProcess.register(process, this);
    Path data = Path.of(toString());
    int port = cluster.primaryPort();
    try {
      DatabaseNode.create(
              new NodeEnvironment(
                  data,
                  cluster,
                  settings,
                  Networks.separate(cluster, settings),
                  ThreadLoop.start("loop", IdleMode.BLOCK),
                  new NodeSpec(nodeName(), cluster.hosts().self().id(), port + 1, port, true),
                  arguments -> arguments,
                  new SpillSpace(data.resolve("spill"), Long.MAX_VALUE)))
          .join();
    } catch (StartException e) {
      LOG.warn("the node did not start, and is restarted", e);
      machine.kernel().execute(process::kill);
      machine.kernel().schedule(RESTART_NANOS, () -> start(Role.NODE));
    }
  }

  private String suffix() {
    return cluster.instance().isDefault() ? "" : "-" + cluster.volume();
  }

  @Override
  public String toString() {
    return machine.name() + suffix();
  }
}
