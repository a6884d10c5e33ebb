package io.polarj.server.role;

import io.polarj.platform.FormatLevel;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.Network;
import io.polarj.platform.net.tls.MutualTls;
import io.polarj.polarctrl.admin.AdminExtension;
import io.polarj.polarctrl.admin.AdminServer;
import io.polarj.polarctrl.config.CtrlSettings;
import io.polarj.polarctrl.jdbc.JdbcCtrlStore;
import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.RefusedException;
import io.polarj.polarctrl.raft.ReplicatedStore;
import io.polarj.polarctrl.raft.StoreSettings;
import io.polarj.polarctrl.server.CtrlInstance;
import io.polarj.polarctrl.server.CtrlInstance.ExternalDatabase;
import io.polarj.polarctrl.server.PolarCtrlServer;
import io.polarj.polarctrl.state.Operator;
import io.polarj.polarctrl.store.StoreException;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.CtrlKeys;
import io.polarj.server.config.Host;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.security.AdminPort;
import io.polarj.server.security.ClusterSecurity;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The control plane and its admin API. It has its own loop, because calls to its store block. */
public final class PolarCtrlRole implements Role {
  private static final Logger LOG = LoggerFactory.getLogger(PolarCtrlRole.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private final ClusterIdentity cluster;
  private final ArrayDeque<AutoCloseable> running = new ArrayDeque<>();
  private PolarCtrlServer server;
  private String api = "";

  private PolarCtrlRole(ClusterIdentity cluster) {
    this.cluster = cluster;
  }

  /** Starts PolarCtrl with its admin API, unless the settings disable the API. */
  public static PolarCtrlRole start(
      Path dataDirectory,
      ClusterIdentity cluster,
      Settings settings,
      Networks networks,
      AdminExtension console) {
    return start(dataDirectory, cluster, settings, networks, console, settings.adminApi());
  }

  /** Starts PolarCtrl without its admin API, for offline tools. */
  public static PolarCtrlRole startOffline(
      Path dataDirectory, ClusterIdentity cluster, Settings settings, Networks networks) {
    return start(dataDirectory, cluster, settings, networks, AdminExtension.NONE, false);
  }

  private static PolarCtrlRole start(
      Path dataDirectory,
      ClusterIdentity cluster,
      Settings settings,
      Networks networks,
      AdminExtension console,
      boolean withApi) {
    PolarCtrlRole role = new PolarCtrlRole(cluster);
    try {
      CtrlStoreChoice store = new CtrlStoreChoice(dataDirectory, cluster, settings);
      if (store.single()) {
        role.run(store, settings, networks);
      } else {
        role.compete(store, settings, networks);
      }
      if (withApi) {
        role.listen(settings, console);
      }
      return role;
    } catch (RuntimeException e) {
      role.close();
      throw e;
    }
  }

  private void run(CtrlStoreChoice choice, Settings settings, Networks networks) {
    JdbcCtrlStore store = choice.open();
    running.push(store);
    startServer(
        networks,
        (loop, network) ->
            PolarCtrlServer.start(
                loop, network, cluster.localPolarCtrl(), store, ctrlSettings(settings)));
    running.push(server);
  }

  /** Starts one of several instances, as a standby until it owns the store. */
  private void compete(CtrlStoreChoice choice, Settings settings, Networks networks) {
    Optional<ExternalDatabase> database =
        choice
            .database()
            .map(url -> new ExternalDatabase(url, cluster.clusterId(), this::requireFinalized));
    try {
      database.ifPresent(it -> JdbcCtrlStore.checkAccess(it.url(), it.clusterId()));
    } catch (StoreException | IllegalStateException e) {
      throw new StartException("polarctrl: " + e.getMessage(), e);
    }
    ReplicatedStore builtIn =
        startBuiltInStore(
            new StoreSettings(
                cluster.hosts().self().name(),
                cluster.ctrlStores(),
                choice.builtInDirectory(),
                database.isPresent()),
            networks);
    startServer(
        networks,
        (loop, network) ->
            PolarCtrlServer.startStandby(
                loop, network, cluster.localPolarCtrl(), ctrlSettings(settings)));
    int storageHosts = cluster.hosts().running(Host.Role.STORAGE).size();
    running.push(CtrlInstance.start(server, cluster.host(), storageHosts, builtIn, database));
  }

  /** The store needs a loop of its own, because PolarCtrl's loop waits for it. */
  private ReplicatedStore startBuiltInStore(StoreSettings settings, Networks networks) {
    ThreadLoop loop = ThreadLoop.start("ctrl-store");
    running.push(loop);
    Network network = networks.forNode(loop);
    running.push(network);
    ReplicatedStore store =
        Await.done(
            "polarctrl's store at " + settings.instances().get(settings.host()),
            ReplicatedStore.start(loop, network, settings),
            TIMEOUT);
    running.push(store);
    return store;
  }

  /** An older release cannot read the built-in store. */
  private void requireFinalized() {
    FormatLevel level =
        Await.done("polarctrl", server.formatLevel(ClusterIdentity.VOLUME), TIMEOUT)
            .orElseThrow(() ->
                new RefusedException(
                    CtrlStatus.INVALID,
                    "no running primary reports the format level; see `polarj upgrade status`"));
    if (!level.atLeast(FormatLevel.V0_3)) {
      throw new RefusedException(
          CtrlStatus.INVALID,
          "the built-in store needs format level %s, and this cluster has %s; run `polarj upgrade finalize`"
              .formatted(FormatLevel.V0_3, level));
    }
  }

  private void startServer(
      Networks networks,
      BiFunction<ThreadLoop, Network, CompletableFuture<PolarCtrlServer>> start) {
    ThreadLoop loop = ThreadLoop.start("polarctrl");
    running.push(loop);
    Network network = networks.forNode(loop);
    running.push(network);
    server =
        Await.done("polarctrl at " + cluster.localPolarCtrl(), start.apply(loop, network), TIMEOUT);
  }

  private CtrlSettings ctrlSettings(Settings settings) {
    return CtrlSettings.forCluster(cluster.clusterId()).withMoves(settings.moves());
  }

  private void listen(Settings settings, AdminExtension console) {
    String host = settings.get(CtrlKeys.CTRL_HTTP_HOST);
    InetSocketAddress address = new InetSocketAddress(host, cluster.adminPort());
    AdminPort.requireToken(host, settings);
    if (AdminPort.isOpen(host, settings)) {
      LOG.warn(AdminPort.OPEN_WARNING);
    }
    try {
      running.push(
          AdminServer.start(
              server,
              address,
              settings.get(CtrlKeys.CTRL_HTTP_NAMES),
              settings.get(CtrlKeys.CTRL_HTTP_TOKEN),
              console,
              ClusterSecurity.tls(settings).map(MutualTls::context)));
      api = ", admin " + AdminPort.url(cluster, settings);
    } catch (IOException e) {
      throw new StartException(
          "polarctrl: the admin API cannot listen at "
              + address
              + " ("
              + e.getMessage()
              + "); see the setting ctrl.http.host",
          e);
    }
  }

  /** Runs an operator request on the control plane in this process. */
  public <T> T ask(Function<Operator, T> request) {
    return Await.done("polarctrl", server.ask(request), TIMEOUT);
  }

  @Override
  public String describe() {
    return "polarctrl            " + cluster.localPolarCtrl() + api;
  }

  @Override
  public void close() {
    while (!running.isEmpty()) {
      AutoCloseable next = running.pop();
      try {
        next.close();
      } catch (Exception e) {
        LOG.error("stopping {} of polarctrl", next.getClass().getSimpleName(), e);
      }
    }
  }
}
