package io.polarj.server.role;

import io.polarj.logstore.protocol.LogCodec;
import io.polarj.logstore.protocol.PageCodec;
import io.polarj.pfs.polarswitch.RouteSource;
import io.polarj.pfs.polarswitch.SwitchSettings;
import io.polarj.pfs.polarswitch.VolumeOpener;
import io.polarj.pfs.polarswitch.ring.DaemonDevice;
import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.CodecRegistry;
import io.polarj.platform.net.InProcessHub;
import io.polarj.platform.net.Network;
import io.polarj.platform.net.TcpNetwork;
import io.polarj.platform.net.TcpSettings;
import io.polarj.platform.net.rdma.RdmaNetwork;
import io.polarj.platform.net.rdma.RdmaProbe;
import io.polarj.platform.net.rdma.RdmaSettings;
import io.polarj.platform.net.rdma.RdmaUnavailableException;
import io.polarj.platform.net.tls.MutualTls;
import io.polarj.polarctrl.client.CtrlGroupNetwork;
import io.polarj.polarctrl.client.PolarCtrlClient;
import io.polarj.polarctrl.protocol.CtrlCodec;
import io.polarj.polarctrl.raft.PeerMessageCodec;
import io.polarj.polarctrl.topology.Topology;
import io.polarj.polarctrl.topology.TopologyCodec;
import io.polarj.proxy.LocalNodes;
import io.polarj.replication.protocol.ReplicationCodec;
import io.polarj.replication.replica.LocalPrimaries;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Instance;
import io.polarj.server.config.LogMemberSpec;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.config.Transport;
import io.polarj.server.monitor.MonitorCodec;
import io.polarj.server.security.ClusterSecurity;
import io.polarj.storage.chunkserver.PeerCodec;
import io.polarj.storage.protocol.codec.StorageCodec;
import io.polarj.storage.raft.message.RaftCodec;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Creates each node's network: TCP or RDMA, optionally with direct calls between the nodes of this
 * process. Fails immediately if RDMA is configured but unavailable.
 */
public final class Networks {
  private final ClusterIdentity cluster;
  private final Settings settings;
  private final Optional<MutualTls> tls;
  private final InProcessHub hub;
  private final Set<Address> members = new TreeSet<>();
  private final Path switchSocket;
  private final LocalNodes localNodes = new LocalNodes();
  private final LocalPrimaries localPrimaries = new LocalPrimaries();

  private Networks(
      ClusterIdentity cluster, Settings settings, InProcessHub hub, Path switchSocket) {
    this.tls = ClusterSecurity.tls(settings, cluster.hosts().otherAddresses());
    if (settings.transport() == Transport.RDMA) {
      if (tls.isPresent()) {
        throw new StartException(
            "RDMA connections cannot use the cluster's certificates; set net.transport = tcp");
      }
      RdmaProbe.missing()
          .ifPresent(missing -> {
            throw new StartException(new RdmaUnavailableException(missing).getMessage());
          });
    }
    this.cluster = cluster;
    this.settings = settings;
    this.hub = hub;
    this.switchSocket = switchSocket;
  }

  /** For a process with one role. */
  public static Networks separate(ClusterIdentity cluster, Settings settings) {
    return new Networks(cluster, settings, null, null);
  }

  /** For a process with one role that accesses volumes through the host's PolarSwitch daemon. */
  public static Networks throughDaemon(ClusterIdentity cluster, Settings settings, Path socket) {
    return new Networks(cluster, settings, null, socket);
  }

  /** For a process with all roles of its host. */
  public static Networks together(ClusterIdentity cluster, Settings settings) {
    if (!cluster.instance().isDefault()) {
      return separate(cluster, settings); // The storage roles have another hub.
    }
    Networks networks = new Networks(cluster, settings, new InProcessHub(), null);
    networks.members.add(cluster.localPolarCtrl());
    for (int node = 0; node <= Topology.MAX_MEMBERS; node++) {
      networks.members.add(cluster.databaseNode(node));
    }
    cluster.localChunkServers().forEach(node -> networks.members.add(cluster.chunkServer(node)));
    LogMemberSpec.local(cluster).forEach(member -> networks.members.add(member.address(cluster)));
    return networks;
  }

  public Network forNode(ThreadLoop loop) {
    Network pool = transport(loop, cluster.clusterId());
    Network outside =
        cluster
            .instance()
            .registered()
            .<Network>map(it -> new InstanceNetwork(pool, transport(loop, it.id()), it.spec()))
            .orElse(pool);
    Network bound = new BoundNetwork(outside, cluster.bindHost());
    return new CtrlGroupNetwork(
        hub == null ? bound : new NodeNetwork(hub, loop, bound, members),
        cluster.polarCtrlInstances());
  }

  /** The protection of relayed clients and proxy links; empty if they never leave this host. */
  public Optional<MutualTls> relayTls() {
    Instance instance = cluster.instance();
    if (!instance.hasNodePorts()) {
      return Optional.empty();
    }
    Optional<MutualTls> host = cluster.hosts().relayTls(tls);
    try {
      return host.isEmpty() || instance.isDefault()
          ? host
          : Optional.of(host.get().within(instance.tag()));
    } catch (IOException e) {
      throw new StartException("cannot read this host's certificates: " + e.getMessage(), e);
    }
  }

  /** The database nodes that this process's proxy reaches without a socket. */
  public LocalNodes localNodes() {
    return localNodes;
  }

  public LocalPrimaries localPrimaries() {
    return localPrimaries;
  }

  /** When this host's certificate expires, if the cluster has certificates. */
  public Optional<Instant> certificateExpiry() {
    return tls.map(MutualTls::expiry);
  }

  /** Starts a loop with the configured idle mode. */
  ThreadLoop startLoop(String name) {
    return ThreadLoop.start(name, settings.idleMode());
  }

  /** Opens volumes through the node's own PolarSwitch, or through the host's daemon. */
  public VolumeOpener volumes(
      ThreadLoop loop, Network network, PolarCtrlClient client, String owner) {
    return switchSocket == null
        ? VolumeOpener.direct(loop, network, RouteSource.of(client), SwitchSettings.DEFAULT)
        : DaemonDevice.opener(loop, switchSocket, owner, SwitchSettings.DEFAULT);
  }

  private Network transport(ThreadLoop loop, long id) {
    return switch (settings.transport()) {
      case TCP -> new TcpNetwork(loop, codecs(), tcpSettings(id), tls);
      case RDMA -> rdma(loop, id);
    };
  }

  private TcpSettings tcpSettings(long id) {
    return TcpSettings.forCluster(id)
        .withConnections(settings.connectionsPerPeer())
        .withHostSockets(settings.hostSockets());
  }

  private Network rdma(EventLoop loop, long id) {
    try {
      return RdmaNetwork.open(loop, codecs(), RdmaSettings.forCluster(id), settings.idleMode());
    } catch (RdmaUnavailableException e) {
      throw new StartException(e.getMessage(), e);
    }
  }

  /** The codecs of all protocols between roles. */
  public static CodecRegistry codecs() {
    return new CodecRegistry(
        new StorageCodec(),
        new RaftCodec(),
        new PeerCodec(),
        new CtrlCodec(),
        new TopologyCodec(),
        new PeerMessageCodec(),
        new MonitorCodec(),
        new ReplicationCodec(),
        new LogCodec(),
        new PageCodec());
  }
}
