package io.polarj.server.cluster;

import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.role.Role;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.ObjLongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The roles that a launcher has started, in the order of their start. Thread-safe. */
final class RunningRoles implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RunningRoles.class);

  private final Launcher launcher;
  private final Map<String, Role> roles = new LinkedHashMap<>();

  RunningRoles(Launcher launcher) {
    this.launcher = launcher;
  }

  List<Role> start(List<? extends RoleSpec> specs) {
    return start(specs, (_, _) -> {});
  }

  /**
   * Starts the roles concurrently, since each mostly waits, and returns once all serve. If one
   * fails, the others keep running, and a repeated call does not start them again.
   *
   * @param onExit gets the name and pid of each process that exits unexpectedly
   */
  List<Role> start(List<? extends RoleSpec> specs, ObjLongConsumer<String> onExit) {
    Map<String, Future<Role>> starts = new LinkedHashMap<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (RoleSpec spec : specs) {
        starts.put(spec.name(), threads.submit(() -> launchIfMissing(spec, onExit)));
      }
    }
    starts.forEach((name, start) -> {
      if (start.state() == Future.State.SUCCESS) {
        add(name, start.resultNow());
      }
    });
    for (Future<Role> start : starts.values()) {
      if (start.state() == Future.State.FAILED) {
        Throwable failure = start.exceptionNow();
        throw failure instanceof RuntimeException e ? e : new StartException("" + failure, failure);
      }
    }
    return starts.values().stream().map(Future::resultNow).toList();
  }

  private Role launchIfMissing(RoleSpec spec, ObjLongConsumer<String> onExit) {
    Role running = get(spec.name());
    return running != null
        ? running
        : launcher.launch(spec, pid -> onExit.accept(spec.name(), pid));
  }

  /**
   * Starts a host's ChunkServers. Fails if they hold every copy, and chunks may lack a majority.
   */
  List<Role> startStorage(ClusterIdentity cluster, Settings settings) {
    List<Role> servers = start(RoleSpec.ChunkServer.all(cluster, settings));
    List<String> failures = servers.stream().filter(Role::failed).map(Role::describe).toList();
    cluster.hosts().requireMajority(failures);
    return servers;
  }

  synchronized void add(String name, Role role) {
    roles.put(name, role);
  }

  synchronized List<String> names() {
    return List.copyOf(roles.keySet());
  }

  private synchronized Role get(String name) {
    return roles.get(name);
  }

  private synchronized Role remove(String name) {
    return roles.remove(name);
  }

  /** Stops the role if it runs. */
  void stop(String name) {
    closeInOrder(remove(name));
  }

  /** Stops the roles, newest first. */
  @Override
  public void close() {
    names().reversed().forEach(this::stop);
  }

  /**
   * Skips null. A part that fails does not keep the others running, nor does an interrupt that
   * ended the start.
   */
  static void closeInOrder(AutoCloseable... parts) {
    boolean interrupted = Thread.interrupted();
    for (AutoCloseable part : parts) {
      try (part) {
        interrupted |= Thread.interrupted();
      } catch (Exception e) {
        LOG.error("stopping {}", part.getClass().getSimpleName(), e);
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
