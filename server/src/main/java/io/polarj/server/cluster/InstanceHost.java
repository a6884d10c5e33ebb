package io.polarj.server.cluster;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.server.config.ClientKeys;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Host;
import io.polarj.server.config.HostSizes;
import io.polarj.server.config.NodeSpec;
import io.polarj.server.config.Settings;
import io.polarj.server.route.ClientRouter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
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
  private final Optional<SpareProcess> spare;
  private @Nullable EventLoopGroup routers;

  InstanceHost(HostPlan pool, RoleHosting hosting) {
    this.pool = pool;
    this.hosting = hosting;
    spare =
        hosting == RoleHosting.PROCESSES && pool.runs(Host.Role.DATABASE)
            ? Optional.of(new SpareProcess(pool.data(), permanentSpareOptions(pool)))
            : Optional.empty();
  }

  private static Optional<List<String>> permanentSpareOptions(HostPlan pool) {
    return pool.settings().get(ClientKeys.INSTANCE_SPARE)
        ? Optional.of(
            ProcessLauncher.jvmOptions(
                pool.cluster(),
                pool.settings().withHostSizes(HostSizes.NONE),
                pool.node(NodeSpec.name(0), 0)))
        : Optional.empty();
  }

  HostPlan pool() {
    return pool;
  }

  String name() {
    return pool.cluster().hosts().self().name();
  }

  Launcher launcher(Path data, ClusterIdentity cluster, Settings settings) {
    return spare.isPresent()
        ? new ProcessLauncher(data, cluster, settings, spare)
        : hosting.launcher(data, cluster, settings, pool.stopLimit());
  }

  /** Prepares for the start of a new or sleeping instance's node, if it has one on this host. */
  void prepareSpare(InstanceRecord record) {
    List<String> nodes = pool.cluster().hosts().nodesOf(record.spec(), name());
    if (nodes.isEmpty() || spare.filter(it -> it.preparesFor(record.state())).isEmpty()) {
      forget(record.name());
    } else {
      spare.ifPresent(it ->
          it.expect(
              record.name(),
              ProcessLauncher.jvmOptions(
                  pool.cluster().forInstance(record),
                  pool.settings().forInstance(record),
                  RoleSpec.Node.of(record, nodes.getFirst()))));
    }
  }

  void forget(String instance) {
    spare.ifPresent(it -> it.forget(instance));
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
    spare.ifPresent(SpareProcess::close);
    if (routers != null) {
      routers.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
  }
}
