package io.polarj.server.cluster;

import io.polarj.platform.loop.ThreadLoop;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.server.role.Networks;
import io.polarj.server.role.Role;
import io.polarj.server.route.ClientAcceptor;
import io.polarj.server.route.Handoff;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;

/** Runs roles in this process, where they exchange messages in memory. */
final class ThreadLauncher implements Launcher {
  private final Map<String, ClientAcceptor> nodes = new ConcurrentHashMap<>();
  private final RoleContext context;

  ThreadLauncher(Path data, ClusterIdentity cluster, Settings settings, boolean sharedLoop) {
    Networks networks = Networks.together(cluster, settings);
    ThreadLoop loop = sharedLoop ? ThreadLoop.start("storage", settings.idleMode()) : null;
    context = new RoleContext(data, cluster, settings, networks, loop, Optional.of(nodes));
  }

  @Override
  public Role launch(RoleSpec spec, LongConsumer onExit) {
    return spec.start(context);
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
