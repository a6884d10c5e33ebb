package io.polarj.server.node;

import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.Address;
import io.polarj.server.config.ClientKeys;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.NodeSpec;
import io.polarj.server.config.Settings;
import io.polarj.server.role.FileShare;
import io.polarj.server.role.Networks;
import io.polarj.server.role.Role;
import io.polarj.server.route.ClientAcceptor;
import io.polarj.server.route.ClientRouter;
import io.polarj.server.route.DescriptorReceiver;
import io.polarj.server.route.Destination;
import io.polarj.server.route.Endpoint;
import io.polarj.server.route.Handoff;
import io.polarj.server.route.RelayListener;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A {@link DatabaseNode} with its loop and the entry point of its clients. */
public final class NodeRole implements Role {
  private static final Logger LOG = LoggerFactory.getLogger(NodeRole.class);

  private final ArrayDeque<Runnable> cleanup = new ArrayDeque<>();
  private final NodeEnvironment environment;
  private final int readOnlyPort;
  private DatabaseNode node;

  /** {@code shared} is the loop to run on, or null for a loop of the node's own. */
  public NodeRole(
      Path dataDirectory,
      ClusterIdentity cluster,
      Settings settings,
      Networks networks,
      ThreadLoop shared,
      NodeSpec spec,
      int readOnlyPort,
      UnaryOperator<List<String>> jobCommand) {
    ThreadLoop loop = shared;
    if (loop == null) {
      loop = ThreadLoop.start("polarswitch-" + spec.name(), settings.idleMode());
      cleanup.push(loop::close);
    }
    environment =
        new NodeEnvironment(dataDirectory, cluster, settings, networks, loop, spec, jobCommand);
    this.readOnlyPort = readOnlyPort;
  }

  /** Starts the node and waits until it serves. {@code connect} attaches it to a router first. */
  private NodeRole start(Consumer<ClientAcceptor> connect) {
    try {
      cleanup.push(
          FileShare.imposeOnNode(environment.dataDirectory(), environment.cluster())::close);
      node = DatabaseNode.create(environment);
      cleanup.push(node::close);
      connect.accept(node);
      node.join();
      return this;
    } catch (RuntimeException e) {
      try (NodeRole _ = this) {
        throw e;
      }
    }
  }

  /** Starts a node that receives its clients from the supervisor's process. */
  public NodeRole startRouted() {
    Path scratch = environment.dataDirectory().resolve(".warm-up-" + environment.spec().name());
    try {
      // An instance's only node is promoted at once, which a rehearsal would just delay.
      if (environment.cluster().instance().record().stream()
          .allMatch(it -> it.spec().replicas() > 0)) {
        PromotionRehearsal.run(scratch);
      }
    } catch (IOException | RuntimeException e) {
      LOG.warn("the warm-up failed, so this node's first statements will be slow", e);
    }
    // The receiver closes last, because ending sessions still use it.
    startRouted(_ ->
        cleanup.addLast(
            new DescriptorReceiver(environment.cluster(), environment.spec().name(), node)::close));
    if (environment.spec().promotable()) {
      cleanup.push(ReplicaWarmUp.start(scratch, node));
    }
    return this;
  }

  /** Starts a node that receives clients from its host's router, and from those of other hosts. */
  public NodeRole startRouted(Consumer<ClientAcceptor> connect) {
    return start(_ -> {
      connect.accept(node);
      ClusterIdentity cluster = environment.cluster();
      Address address = new Address(cluster.bindHost(), cluster.relayPort());
      environment
          .networks()
          .relayTls()
          .ifPresent(tls -> cleanup.push(new RelayListener(address, tls, node)::close));
    });
  }

  /** Starts a node without a supervisor, on ports of its own. */
  public NodeRole startStandalone() {
    return start(_ -> listen());
  }

  private void listen() {
    NodeSpec spec = environment.spec();
    ClientRouter router =
        new ClientRouter(
            environment.settings().get(ClientKeys.MYSQL_HOST), Handoff.inProcess(_ -> node));
    cleanup.push(router::close);
    Endpoint own = spec.number() == 0 ? Endpoint.PRIMARY : Endpoint.REPLICA;
    router.route(
        port ->
            List.of(
                new Destination(
                    spec.name(), port == spec.port() ? own : Endpoint.PRIMARY_READ_ONLY)),
        false);
    router.listen(spec.port());
    if (spec.number() == 0 && readOnlyPort != 0) {
      router.listen(readOnlyPort);
    }
  }

  @Override
  public String describe() {
    Address address = node.sqlAddress();
    String note =
        address.equals(environment.primarySqlAddress())
            ? "read-only: jdbc:mysql://" + address.host() + ":" + readOnlyPort + "/"
            : "(read-only)";
    return "%-20s jdbc:mysql://%s/   %s".formatted(environment.spec().name(), address, note);
  }

  @Override
  public void close() {
    if (!cleanup.isEmpty()) {
      try {
        cleanup.pop().run();
      } finally {
        close();
      }
    }
  }
}
