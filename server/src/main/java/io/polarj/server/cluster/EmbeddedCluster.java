package io.polarj.server.cluster;

import io.polarj.platform.loop.ThreadLoop;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.console.WebConsole;
import io.polarj.server.node.NodeRole;
import io.polarj.server.proxy.ProxyRole;
import io.polarj.server.role.ChunkServerRole;
import io.polarj.server.role.Networks;
import io.polarj.server.role.PolarCtrlRole;
import io.polarj.server.role.Role;
import io.polarj.server.route.ClientAcceptor;
import io.polarj.server.route.Handoff;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All roles in this process. Started in order of need, stopped in reverse. */
public final class EmbeddedCluster implements Cluster {
  private static final Logger LOG = LoggerFactory.getLogger(EmbeddedCluster.class);
  private final ArrayDeque<AutoCloseable> running = new ArrayDeque<>();
  private final List<String> endpoints = new ArrayList<>();

  private EmbeddedCluster() {}

  /** {@code progress} is told of each step. A failed start stops what was running already. */
  public static EmbeddedCluster start(
      Path dataDirectory,
      ClusterIdentity cluster,
      Settings settings,
      Ports ports,
      Consumer<Networks> prepareVolume,
      Consumer<String> progress) {
    EmbeddedCluster embedded = new EmbeddedCluster();
    try {
      embedded.run(dataDirectory, cluster, settings, ports, prepareVolume, progress);
      return embedded;
    } catch (RuntimeException e) {
      embedded.close();
      throw e;
    }
  }

  private void run(
      Path dataDirectory,
      ClusterIdentity cluster,
      Settings settings,
      Ports ports,
      Consumer<Networks> prepareVolume,
      Consumer<String> progress) {
    Networks networks = Networks.together(cluster, settings);
    progress.accept("polarctrl");
    started(
        PolarCtrlRole.start(
            dataDirectory,
            cluster,
            settings,
            networks,
            new WebConsole(dataDirectory, cluster, settings, networks, JavaCommand::tool)));
    ThreadLoop storageLoop = sharedLoop(settings, "storage");
    progress.accept("chunkservers");
    startStorage(dataDirectory, cluster, settings, networks, storageLoop).forEach(this::started);
    prepareVolume.accept(networks);
    Map<String, ClientAcceptor> acceptors = new ConcurrentHashMap<>();
    NodeSupervisor nodes =
        new NodeSupervisor(
            cluster,
            networks,
            ports,
            Handoff.inProcess(acceptors::get),
            (spec, _) ->
                new NodeRole(
                        dataDirectory,
                        cluster,
                        settings,
                        networks,
                        storageLoop,
                        spec,
                        ports.readOnlyPrimary())
                    .start(node -> acceptors.put(spec.name(), node)));
    running.push(nodes);
    endpoints.addAll(nodes.start(progress));
    ports
        .proxy(settings)
        .ifPresent(port -> started(new ProxyRole(cluster, settings, networks, port)));
  }

  static List<ChunkServerRole> startStorage(
      Path dataDirectory,
      ClusterIdentity cluster,
      Settings settings,
      Networks networks,
      ThreadLoop loop) {
    List<ChunkServerRole> started =
        startTogether(
            cluster.chunkServers(),
            node -> ChunkServerRole.start(dataDirectory, cluster, node, settings, networks, loop));
    refuseWithoutMajority(started);
    return started;
  }

  /**
   * Roles 1 to {@code count} in that order, started at the same time: each reads what it has
   * stored, and that is mostly waiting. When one can't start, those that have are closed.
   */
  static <R extends Role> List<R> startTogether(int count, IntFunction<R> start) {
    List<Future<R>> starts;
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      starts =
          IntStream.rangeClosed(1, count)
              .mapToObj(number -> threads.submit(() -> start.apply(number)))
              .toList();
    }
    List<R> started = new ArrayList<>();
    Throwable failure = null;
    for (Future<R> ended : starts) {
      if (ended.state() == Future.State.SUCCESS) {
        started.add(ended.resultNow());
      } else if (failure == null) {
        failure = ended.exceptionNow();
      }
    }
    if (failure == null) {
      return started;
    }
    started.forEach(Role::close);
    throw failure instanceof RuntimeException e ? e : new StartException("" + failure, failure);
  }

  /** One refused disk is what replicas are for; chunks without a majority would never serve. */
  private static void refuseWithoutMajority(List<ChunkServerRole> servers) {
    List<String> refusals =
        servers.stream().map(ChunkServerRole::refusal).filter(why -> !why.isEmpty()).toList();
    if (refusals.size() > 1) {
      servers.forEach(ChunkServerRole::close);
      throw new StartException(String.join("; ", refusals));
    }
  }

  private ThreadLoop sharedLoop(Settings settings, String name) {
    if (!settings.sharedLoops()) {
      return null;
    }
    ThreadLoop loop = ThreadLoop.start(name, settings.idleMode());
    running.push(loop);
    return loop;
  }

  private void started(Role role) {
    running.push(role);
    endpoints.add(role.describe());
  }

  @Override
  public List<String> endpoints() {
    return List.copyOf(endpoints);
  }

  @Override
  public void close() {
    stop(running);
  }

  /**
   * Closes the newest first; one that fails does not keep the others running, nor does an interrupt
   * that ended the start.
   */
  static void stop(ArrayDeque<AutoCloseable> running) {
    boolean interrupted = Thread.interrupted();
    while (!running.isEmpty()) {
      AutoCloseable next = running.pop();
      try {
        next.close();
      } catch (Exception e) {
        LOG.error("stopping {}", next.getClass().getSimpleName(), e);
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
