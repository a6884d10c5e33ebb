package io.polarj.server.cluster;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.server.route.ClientRouter;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What the further instances of a host share. It starts no thread until one needs it. Thread-safe.
 */
@NullMarked
final class InstanceHost implements AutoCloseable {
  private static final int MAX_ROUTER_THREADS = 4;

  private final HostPlan pool;
  private final RoleHosting hosting;
  private @Nullable EventLoopGroup routers;

  InstanceHost(HostPlan pool, RoleHosting hosting) {
    this.pool = pool;
    this.hosting = hosting;
  }

  HostPlan pool() {
    return pool;
  }

  String name() {
    return pool.cluster().hosts().self().name();
  }

  Launcher launcher(Path data, ClusterIdentity cluster, Settings settings) {
    return hosting.launcher(data, cluster, settings, pool.stopLimit());
  }

  synchronized EventLoop routerLoop() {
    if (routers == null) {
      routers =
          ClientRouter.newLoops(
              Math.min(MAX_ROUTER_THREADS, Runtime.getRuntime().availableProcessors()));
    }
    return routers.next();
  }

  @Override
  public synchronized void close() {
    if (routers != null) {
      routers.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
  }
}
