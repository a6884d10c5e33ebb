package io.polarj.server.cluster;

import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.LogMemberSpec;
import io.polarj.server.config.NodeSpec;
import io.polarj.server.config.Settings;
import io.polarj.server.console.WebConsole;
import io.polarj.server.node.NodeRole;
import io.polarj.server.proxy.ProxyRole;
import io.polarj.server.role.ChunkServerRole;
import io.polarj.server.role.LogMemberRole;
import io.polarj.server.role.PolarCtrlRole;
import io.polarj.server.role.PolarSwitchRole;
import io.polarj.server.role.Role;
import java.nio.file.Path;
import java.util.List;

/**
 * A role that a host should run. {@link #start} wires it, whether in the supervisor's process or in
 * the {@code polarj role} process that {@link #arguments} describe.
 */
public sealed interface RoleSpec {
  /** Unique on the host; also the name of the role's log. */
  String name();

  /** The arguments of {@code polarj role}, without the data directory. */
  default List<String> arguments() {
    return List.of(name());
  }

  /** Starts the role in this process, and returns once it serves. */
  Role start(RoleContext context);

  /** An instance of PolarCtrl, with the admin API and the console. */
  record PolarCtrl() implements RoleSpec {
    @Override
    public String name() {
      return "polarctrl";
    }

    @Override
    public Role start(RoleContext in) {
      WebConsole console =
          new WebConsole(in.data(), in.cluster(), in.settings(), in.networks(), JavaCommand::tool);
      return PolarCtrlRole.start(in.data(), in.cluster(), in.settings(), in.networks(), console);
    }
  }

  /**
   * The ChunkServer of one disk. {@code wal} is its log device, or null if the disk has the log.
   */
  record ChunkServer(int node, Path wal) implements RoleSpec {
    static List<ChunkServer> all(ClusterIdentity cluster, Settings settings) {
      return cluster.localChunkServers().stream()
          .map(node -> new ChunkServer(node, settings.walFile(node)))
          .toList();
    }

    @Override
    public String name() {
      return "chunkserver-" + node;
    }

    @Override
    public List<String> arguments() {
      return List.of("chunkserver", "--node", "" + node);
    }

    @Override
    public Role start(RoleContext in) {
      return in.ownProcess()
          ? ChunkServerRole.start(in.data(), wal, in.cluster(), node, in.settings(), in.networks())
          : ChunkServerRole.start(
              in.data(), in.cluster(), node, in.settings(), in.networks(), in.loop());
    }
  }

  /** A log node or a page server. */
  record LogMember(LogMemberSpec spec) implements RoleSpec {
    static List<LogMember> all(ClusterIdentity cluster) {
      return LogMemberSpec.local(cluster).stream().map(LogMember::new).toList();
    }

    @Override
    public String name() {
      return spec.name();
    }

    @Override
    public List<String> arguments() {
      return List.of(spec.kind().toString(), "--node", "" + spec.node());
    }

    @Override
    public Role start(RoleContext in) {
      return LogMemberRole.start(
          in.data(), in.cluster(), spec, in.settings(), in.networks(), in.loop());
    }
  }

  /** The PolarSwitch daemon. */
  record PolarSwitch() implements RoleSpec {
    @Override
    public String name() {
      return "polarswitch";
    }

    @Override
    public Role start(RoleContext in) {
      return PolarSwitchRole.start(in.data(), in.cluster(), in.settings(), in.networks());
    }
  }

  /** A database node. An unsupervised one listens on its ports itself. */
  record Node(NodeSpec spec, int readOnlyPort, boolean supervised) implements RoleSpec {
    /** A node of a further instance. Its replicas share one port. */
    public static Node of(InstanceRecord instance, String name) {
      int number = NodeSpec.numberOf(name);
      int primaryPort = instance.spec().primaryPort();
      int readPort = instance.spec().readPort();
      return new Node(
          new NodeSpec(name, number, number == 0 ? primaryPort : readPort, primaryPort, true),
          readPort,
          true);
    }

    @Override
    public String name() {
      return spec.name();
    }

    @Override
    public List<String> arguments() {
      return List.of(
          spec.number() == 0 ? "primary" : "replica",
          "--node",
          "" + spec.number(),
          "--own-port",
          "" + spec.port(),
          "--port",
          "" + spec.primaryPort(),
          "--read-only-port",
          "" + readOnlyPort,
          "--supervised",
          "" + supervised);
    }

    @Override
    public Role start(RoleContext in) {
      if (!supervised) {
        forgetEarlierRun(in);
      }
      NodeRole node =
          new NodeRole(
              in.data(),
              in.cluster(),
              in.settings(),
              in.networks(),
              in.loop(),
              spec,
              readOnlyPort,
              JavaCommand::job);
      if (!supervised) {
        return node.startStandalone();
      }
      return in.ownProcess()
          ? node.startRouted()
          : node.startRouted(acceptor -> in.router().orElseThrow().put(name(), acceptor));
    }

    /**
     * The node would otherwise inherit the client address of an earlier run, and a primary would
     * wait for the failover timeout of a predecessor that was shut down.
     */
    private void forgetEarlierRun(RoleContext in) {
      try (TopologyConnection topology = new TopologyConnection(in.cluster(), in.networks())) {
        topology.forgetIfDown(name());
        if (spec.promotable()) {
          topology.forgetIfDown(topology.view().topology().appointment().node());
        }
      }
    }
  }

  /** The proxy. */
  record Proxy(int port) implements RoleSpec {
    @Override
    public String name() {
      return "proxy";
    }

    @Override
    public List<String> arguments() {
      return List.of("proxy", "--own-port", "" + port);
    }

    @Override
    public Role start(RoleContext in) {
      ProxyRole proxy = new ProxyRole(in.data(), in.cluster(), in.settings(), in.networks(), port);
      if (!in.cluster().instance().isDefault()) {
        in.router()
            .ifPresentOrElse(
                router -> router.put(name(), proxy), () -> proxy.receiveClients(in.cluster()));
      }
      return proxy;
    }
  }
}
