package io.polarj.server.console;

import io.polarj.platform.FormatLevel;
import io.polarj.platform.loop.IdleMode;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.Link;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.Network;
import io.polarj.polarctrl.client.PolarCtrlClient;
import io.polarj.polarctrl.client.TopologyClient;
import io.polarj.polarctrl.protocol.ServiceInfo;
import io.polarj.polarctrl.protocol.ServiceKind;
import io.polarj.polarctrl.protocol.ServiceStatus;
import io.polarj.polarctrl.server.CtrlInstance;
import io.polarj.polarctrl.server.PolarCtrlServer;
import io.polarj.polarctrl.topology.Member;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import io.polarj.polarctrl.view.StoreView;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.health.ClusterFacts;
import io.polarj.server.monitor.MonitorCodec;
import io.polarj.server.monitor.MonitorCodec.Reply;
import io.polarj.server.monitor.NodeSnapshot;
import io.polarj.server.monitor.SessionList;
import io.polarj.server.node.NodeRow;
import io.polarj.server.role.Await;
import io.polarj.server.role.Networks;
import io.polarj.sql.session.monitor.RecentStatements;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * Reads the topology from PolarCtrl and sends the console's requests to the database nodes.
 * Thread-safe.
 */
final class DatabaseProbe implements AutoCloseable {
  private static final Duration CTRL_LIMIT = Duration.ofSeconds(10);
  private static final long NODE_LIMIT_SECONDS = 2;

  /** A remote standby and a node that did not answer in time have no snapshot. */
  record Node(NodeRow row, Optional<Member> member, Optional<NodeSnapshot> snapshot) {
    /** Identifies the node's run; 0 for a remote standby. */
    long incarnation() {
      return member.map(Member::incarnation).orElse(0L);
    }

    /** Whether the node has just answered, and its release knows more requests than snapshots. */
    boolean listsSessions() {
      return snapshot.isPresent() && row.maxFormatLevel().atLeast(FormatLevel.V0_3);
    }

    boolean knowsRules() {
      return row.maxFormatLevel().atLeast(FormatLevel.V0_7);
    }
  }

  private final ThreadLoop loop;
  private final Network network;
  private final ClusterIdentity cluster;
  private final PolarCtrlClient ctrl;
  private final TopologyClient topology;
  private final CompletableFuture<Void> firstView = new CompletableFuture<>();
  private final CompletableFuture<Void> closed = new CompletableFuture<>();
  private final AtomicLong lastId = new AtomicLong();
  private final Map<Long, CompletableFuture<Reply>> pending = new ConcurrentHashMap<>();

  /** On the loop only. */
  private final Map<Address, Link> links = new HashMap<>();

  private volatile TopologyView view;
  private Consumer<TopologyView> observer = _ -> {};

  DatabaseProbe(ClusterIdentity cluster, Networks networks) {
    long clientId = new SecureRandom().nextLong() >>> 1;
    loop = ThreadLoop.start("console-probe-" + cluster.volume(), IdleMode.BLOCK);
    network = networks.forNode(loop);
    this.cluster = cluster;
    ctrl = new PolarCtrlClient(loop, network, cluster.polarCtrl(), clientId);
    topology =
        new TopologyClient(
            loop,
            network,
            cluster.polarCtrl(),
            cluster.instance().election(),
            clientId,
            next -> viewChanged(cluster.withClientAddresses(next)));
  }

  private synchronized void viewChanged(TopologyView next) {
    view = next;
    firstView.complete(null);
    observer.accept(next);
  }

  /** The observer gets every later view on the probe's loop, and must not block. */
  synchronized void observe(Consumer<TopologyView> next) {
    observer = next;
  }

  /** Joins the nodes' state with that of the storage, which {@code server} has. */
  ClusterFacts facts(PolarCtrlServer server) throws IOException {
    Await.done("PolarCtrl", firstView, CTRL_LIMIT);
    Optional<StoreView> store = server.instance().map(CtrlInstance::store);
    Optional<ClusterFacts.Log> log = ClusterFacts.Log.read(cluster, ctrl);
    return Await.done(
        "PolarCtrl",
        server.ask(operator ->
            new ClusterFacts(
                cluster.hosts(),
                store,
                operator.cluster(),
                operator.nodes(),
                operator.redundancy(),
                view,
                log)),
        CTRL_LIMIT);
  }

  /** A probe closes when its instance stops, and its loop then completes no request. */
  private boolean awaitUnlessClosed(CompletableFuture<?> answer) {
    Await.done("PolarCtrl", CompletableFuture.anyOf(answer, closed), CTRL_LIMIT);
    return !closed.isDone();
  }

  private List<ServiceStatus> services() {
    var status = ctrl.status(cluster.instance().scope());
    return awaitUnlessClosed(status) ? status.join().services() : List.of();
  }

  /** Empty once the probe is closed. */
  Optional<TopologyView> view() {
    return awaitUnlessClosed(firstView) ? Optional.of(view) : Optional.empty();
  }

  /** All nodes, the primary first. */
  List<Node> nodes() throws IOException {
    if (!awaitUnlessClosed(firstView)) {
      return List.of();
    }
    TopologyView now = view;
    Map<String, CompletableFuture<Reply>> replies = new HashMap<>();
    for (Member member : now.topology().members()) {
      if (cluster.instance().hasNodePorts() && now.states().containsKey(member.name())) {
        replies.put(member.name(), ask(member, MonitorCodec.ReadSnapshot::new));
      }
    }
    List<Node> nodes = new ArrayList<>();
    for (NodeRow row : NodeRow.of(now, services())) {
      CompletableFuture<Reply> reply = replies.get(row.name());
      nodes.add(
          new Node(
              row,
              now.topology().member(row.name()),
              reply == null ? Optional.empty() : reply.join().answer(NodeSnapshot.class)));
    }
    return nodes;
  }

  List<ServiceInfo> proxies() {
    return services().stream()
        .filter(ServiceStatus::live)
        .map(ServiceStatus::service)
        .filter(it -> it.kind() == ServiceKind.PROXY)
        .toList();
  }

  /** Names a node in messages. */
  String title(Node node) {
    return node.row().name()
        + (cluster.instance().isDefault() ? "" : " of instance " + cluster.volume());
  }

  Optional<RecentStatements.Batch> recent(Node node, long afterSequence) throws IOException {
    return ask(
        node, id -> new MonitorCodec.ReadRecent(id, afterSequence), RecentStatements.Batch.class);
  }

  Optional<SessionList> sessions(Node node) throws IOException {
    return ask(node, MonitorCodec.ReadSessions::new, SessionList.class);
  }

  /** Returns whether the connection existed; empty if the node did not answer. */
  Optional<Boolean> kill(Node node, long connection, boolean queryOnly) throws IOException {
    return ask(node, id -> new MonitorCodec.Kill(id, connection, queryOnly), Boolean.class);
  }

  /** Empty if the node did not answer, or its release has no statement rules. */
  <T> Optional<T> askAboutRules(
      Node node, LongFunction<MonitorCodec.Request> request, Class<T> type) throws IOException {
    return node.knowsRules() ? ask(node, request, type) : Optional.empty();
  }

  private <T> Optional<T> ask(Node node, LongFunction<MonitorCodec.Request> request, Class<T> type)
      throws IOException {
    return node.listsSessions()
        ? ask(node.member().orElseThrow(), request).join().answer(type)
        : Optional.empty();
  }

  private CompletableFuture<Reply> ask(Member member, LongFunction<MonitorCodec.Request> request) {
    Address node = member.replicationAddress();
    long id = lastId.incrementAndGet();
    CompletableFuture<Reply> reply = new CompletableFuture<>();
    pending.put(id, reply);
    loop.execute(() ->
        links
            .computeIfAbsent(node, _ -> network.connect(node, (_, message) -> received(message)))
            .send(request.apply(id)));
    return reply
        .completeOnTimeout(new Reply(id, ""), NODE_LIMIT_SECONDS, TimeUnit.SECONDS)
        .whenComplete((_, _) -> pending.keySet().remove(id));
  }

  private void received(Message message) {
    if (message instanceof Reply reply) {
      Optional.ofNullable(pending.get(reply.id())).ifPresent(waiting -> waiting.complete(reply));
    }
  }

  @Override
  public void close() {
    closed.complete(null);
    topology.close();
    network.close();
    loop.close();
  }
}
