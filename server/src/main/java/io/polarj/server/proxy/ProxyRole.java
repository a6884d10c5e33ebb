package io.polarj.server.proxy;

import io.netty.channel.Channel;
import io.netty.channel.epoll.Epoll;
import io.polarj.platform.clock.SystemClock;
import io.polarj.platform.loop.IdleMode;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.Network;
import io.polarj.polarctrl.client.PolarCtrlClient;
import io.polarj.polarctrl.client.TopologyClient;
import io.polarj.polarctrl.protocol.ServiceInfo;
import io.polarj.polarctrl.protocol.ServiceKind;
import io.polarj.proxy.LinkSockets;
import io.polarj.proxy.ProxyServer;
import io.polarj.proxy.routing.Drain;
import io.polarj.proxy.routing.Locality;
import io.polarj.server.config.ClientKeys;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.FailoverKeys;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.config.StopProgress;
import io.polarj.server.role.Networks;
import io.polarj.server.role.Reporter;
import io.polarj.server.role.Role;
import io.polarj.server.route.ClientAcceptor;
import io.polarj.server.route.DescriptorReceiver;
import io.polarj.server.route.Destination;
import io.polarj.server.route.Endpoint;
import io.polarj.server.security.SqlTls;
import io.polarj.sql.memory.MemoryPool;
import io.polarj.sql.protocol.proxied.LinkServer;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The cluster endpoint. It learns the topology from PolarCtrl and stores nothing. */
public final class ProxyRole implements Role, ClientAcceptor {
  private static final Logger LOG = LoggerFactory.getLogger(ProxyRole.class);

  /** The default port is the last one below the cluster's internal ports. */
  private static final int DEFAULT_PORT_OFFSET = 99;

  private final Address address;
  private final long incarnation = System.currentTimeMillis();
  private final String name;
  private final Duration drainLimit;
  private final boolean onlyProxy;
  private final Path logDirectory;
  private final Set<String> reportReplicas;
  private final ProxyServer server;
  private final ThreadLoop loop;
  private final Network network;
  private final TopologyClient topology;
  private final Reporter reporter;
  private Optional<DescriptorReceiver> receiver = Optional.empty();
  private volatile boolean stopping;

  /**
   * Starts serving at once. Clients wait until there is a primary. The port of a further instance
   * belongs to its router, because it stays open while the instance sleeps.
   */
  public ProxyRole(
      Path data, ClusterIdentity cluster, Settings settings, Networks networks, int port) {
    address = new Address(settings.sqlHost(), port);
    name =
        cluster
            .instance()
            .serviceName(cluster.hosts().serviceName("proxy", cluster.hosts().self().name()));
    drainLimit = settings.get(FailoverKeys.DRAIN_TIMEOUT);
    onlyProxy = cluster.hosts().otherAddresses().isEmpty();
    logDirectory = data.resolve("log");
    reportReplicas = cluster.hosts().reportReplicas(settings.get(ClientKeys.PROXY_REPORT_REPLICAS));
    server =
        new ProxyServer(
            new LinkSockets(networks.relayTls(), cluster.instance().tag()),
            networks.localNodes(),
            SqlTls.forClients(settings),
            settings.get(ClientKeys.PROXY_PRIMARY_WAIT),
            reportReplicas,
            onlyProxy
                ? Locality.ONE_HOST
                : Locality.of(cluster.host(), Runtime.getRuntime().availableProcessors()),
            MemoryPool.ofProcess(),
            settings.newSpillSpace(data));
    try {
      if (cluster.instance().isDefault()) {
        server.listen(settings.get(ClientKeys.MYSQL_HOST), port);
      }
    } catch (IOException e) {
      server.close();
      throw new StartException(e.getMessage(), e);
    }
    loop = ThreadLoop.start("proxy-topology", IdleMode.BLOCK);
    network = networks.forNode(loop);
    SecureRandom random = new SecureRandom();
    topology =
        new TopologyClient(
            loop,
            network,
            cluster.polarCtrl(),
            cluster.instance().election(),
            random.nextLong(),
            server::update);
    PolarCtrlClient polarCtrl = new PolarCtrlClient(loop, network, cluster.polarCtrl());
    reporter = new Reporter(loop, polarCtrl, cluster.clusterId(), () -> List.of(report()));
  }

  /** The port of a cluster's proxy on this host; empty if it runs none. */
  public static OptionalInt port(Settings settings, int primaryPort) {
    if (!settings.get(ClientKeys.PROXY)) {
      return OptionalInt.empty();
    }
    if (!Epoll.isAvailable()) {
      LOG.warn("the proxy does not start: Netty's epoll library failed to load");
      return OptionalInt.empty();
    }
    int configured = settings.get(ClientKeys.PROXY_PORT);
    return OptionalInt.of(configured == 0 ? primaryPort + DEFAULT_PORT_OFFSET : configured);
  }

  /** Accepts the proxies' links for a node. Returns the action that stops listening. */
  public static Runnable acceptLinks(
      ClusterIdentity cluster, Networks networks, Address replicationAddress, LinkServer links) {
    try {
      Runnable stopListening =
          new LinkSockets(networks.relayTls(), cluster.instance().tag())
              .listen(replicationAddress, cluster.bindHost(), links);
      Runnable remove = networks.localNodes().add(replicationAddress, links);
      return () -> {
        remove.run();
        stopListening.run();
      };
    } catch (IOException e) {
      throw new StartException(e.getMessage(), e);
    }
  }

  /** Takes clients from the supervisor's process. */
  public void receiveClients(ClusterIdentity cluster) {
    receiver = Optional.of(new DescriptorReceiver(cluster, Destination.PROXY.node(), this));
  }

  @Override
  public boolean accepts(Endpoint endpoint) {
    return !stopping;
  }

  @Override
  public void accept(Endpoint endpoint, Channel client, Runnable onClose) {
    server.accept(client, onClose);
  }

  private ServiceInfo report() {
    ProxyServer.Counters counters = server.counters();
    Map<String, String> details =
        Map.of(
            "connections", String.valueOf(counters.connections()),
            "primary_commands", String.valueOf(counters.primaryCommands()),
            "replica_commands", String.valueOf(counters.replicaCommands()),
            "reports", String.valueOf(counters.reports()),
            "reports_elsewhere", String.valueOf(counters.reportsElsewhere()),
            "pid", String.valueOf(ProcessHandle.current().pid()));
    String state =
        "%d connections, %d commands on the primary, %d on replicas"
            .formatted(
                counters.connections(), counters.primaryCommands(), counters.replicaCommands());
    if (!reportReplicas.isEmpty()) {
      state +=
          "; %d reports on report replicas, %d elsewhere"
              .formatted(counters.reports(), counters.reportsElsewhere());
    }
    return new ServiceInfo(
        name, ServiceKind.PROXY, incarnation, address, 0, 0, 0, 0, 0, state, details);
  }

  @Override
  public String describe() {
    return "%-20s jdbc:mysql://%s/   (splits reads and writes)".formatted("proxy", address);
  }

  @Override
  public void close() {
    stopping = true;
    Drain drain = new Drain(SystemClock.INSTANCE.nanoTime(), onlyProxy ? 0 : drainLimit.toNanos());
    Duration limit = drainLimit.plusNanos(drain.servingNanos());
    try (StopProgress _ = StopProgress.countDown(logDirectory, "the proxy's clients", limit)) {
      server.drain(drain, limit);
    }
    reporter.close();
    topology.close();
    network.close();
    loop.close();
    server.close();
    receiver.ifPresent(DescriptorReceiver::close);
  }
}
