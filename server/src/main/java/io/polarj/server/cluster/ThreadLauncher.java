package io.polarj.server.cluster;

import io.polarj.platform.loop.ThreadLoop;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StopProgress;
import io.polarj.server.role.Networks;
import io.polarj.server.role.Role;
import io.polarj.server.route.ClientAcceptor;
import io.polarj.server.route.Handoff;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs roles in this process, where they exchange messages in memory. */
final class ThreadLauncher implements Launcher {
  private static final Logger LOG = LoggerFactory.getLogger(ThreadLauncher.class);

  private final Map<String, ClientAcceptor> nodes = new ConcurrentHashMap<>();
  private final RoleContext context;
  private final Optional<Duration> nodeStopLimit;

  ThreadLauncher(
      Path data,
      ClusterIdentity cluster,
      Settings settings,
      boolean sharedLoop,
      Optional<Duration> nodeStopLimit) {
    this.nodeStopLimit = nodeStopLimit;
    Networks networks = Networks.together(cluster, settings);
    ThreadLoop loop = sharedLoop ? ThreadLoop.start("storage", settings.idleMode()) : null;
    context = new RoleContext(data, cluster, settings, networks, loop, Optional.of(nodes));
  }

  @Override
  public Role launch(RoleSpec spec, LongConsumer onExit) {
    Role role = spec.start(context);
    return spec instanceof RoleSpec.Node && nodeStopLimit.isPresent()
        ? new Abandonable(spec.name(), role, context.data().resolve("log"), nodeStopLimit.get())
        : role;
  }

  /** A thread cannot be killed, so it is left behind. The next start recovers from the redo log. */
  private record Abandonable(String name, Role role, Path logs, Duration limit) implements Role {
    @Override
    public String describe() {
      return role.describe();
    }

    @Override
    public void close() {
      Thread stop = Thread.ofPlatform().daemon().name("stop-" + name).start(role::close);
      try {
        if (!StopProgress.await(logs, stop::join, limit, _ -> {})) {
          LOG.error(
              "{} has made no progress towards stopping for {} s and is abandoned",
              name,
              limit.toSeconds());
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  @Override
  public Networks networks() {
    return context.networks();
  }

  @Override
  public Handoff handoff() {
    return Handoff.inProcess(nodes::get);
  }

  ThreadLoop loop() {
    return context.loop();
  }

  @Override
  public void close() {
    if (loop() != null) {
      loop().close();
    }
  }
}
