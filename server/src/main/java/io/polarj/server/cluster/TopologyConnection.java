package io.polarj.server.cluster;

import io.polarj.platform.loop.IdleMode;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.Network;
import io.polarj.polarctrl.client.PolarCtrlClient;
import io.polarj.polarctrl.client.TopologyClient;
import io.polarj.polarctrl.topology.Member;
import io.polarj.polarctrl.topology.TopologyAction;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.StartException;
import io.polarj.server.role.Await;
import io.polarj.server.role.Networks;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** A blocking connection to the topology that PolarCtrl keeps. Thread-safe. */
public final class TopologyConnection implements AutoCloseable {
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(10);

  private final ThreadLoop loop = ThreadLoop.start("topology", IdleMode.BLOCK);
  private final Network network;
  private final TopologyClient client;
  private final PolarCtrlClient polarCtrl;
  private Consumer<TopologyView> observer = _ -> {};
  private TopologyView view;

  public TopologyConnection(ClusterIdentity cluster, Networks networks) {
    network = networks.forNode(loop);
    SecureRandom random = new SecureRandom();
    polarCtrl = new PolarCtrlClient(loop, network, cluster.polarCtrl());
    client =
        new TopologyClient(
            loop,
            network,
            cluster.polarCtrl(),
            cluster.instance().election(),
            random.nextLong(),
            next -> received(cluster.withClientAddresses(next)));
  }

  /** For PolarCtrl's other requests. */
  public PolarCtrlClient polarCtrl() {
    return polarCtrl;
  }

  private synchronized void received(TopologyView next) {
    view = next;
    observer.accept(next);
    notifyAll();
  }

  /** The observer gets the current view and every later one, and must not block. */
  synchronized void observe(Consumer<TopologyView> next) {
    observer = next;
    latest().ifPresent(next);
  }

  /** The most recent view, unless PolarCtrl has yet to answer. */
  synchronized Optional<TopologyView> latest() {
    return Optional.ofNullable(view);
  }

  /** The most recent view. */
  public TopologyView view() {
    return await(_ -> true, ANSWER_LIMIT, "PolarCtrl did not answer");
  }

  /** The address of the active PolarCtrl instance. */
  public Address activePolarCtrl() {
    view();
    return client.answeredBy();
  }

  /** Waits for a matching view. Throws {@code StartException} with {@code failure} on timeout. */
  public TopologyView await(Predicate<TopologyView> condition, Duration limit, String failure) {
    return within(condition, limit)
        .orElseThrow(() ->
            new StartException(
                failure + " within " + limit.toSeconds() + " s; see the cluster's log"));
  }

  /** Waits for a matching view, and is empty on timeout. */
  public Optional<TopologyView> within(Predicate<TopologyView> condition, Duration limit) {
    try {
      return poll(condition, limit);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StartException("interrupted while waiting for PolarCtrl", e);
    }
  }

  private synchronized Optional<TopologyView> poll(
      Predicate<TopologyView> condition, Duration limit) throws InterruptedException {
    long deadline = System.nanoTime() + limit.toNanos();
    while (view == null || !condition.test(view)) {
      long left = deadline - System.nanoTime();
      if (left <= 0) {
        return Optional.empty();
      }
      TimeUnit.NANOSECONDS.timedWait(this, left);
    }
    return Optional.of(view);
  }

  /**
   * Waits until no successor of a node whose process has exited is being promoted, or for the
   * limit.
   */
  void awaitSuccessor(String exited, Duration limit) {
    try {
      var _ = poll(next -> next.settledWithout(exited), limit);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Runs a command and returns a view taken after it. Throws {@code StartException} if refused. */
  public TopologyView execute(TopologyAction action, String node, long guard) {
    String refusal = Await.done("PolarCtrl", client.send(action, node, guard), ANSWER_LIMIT);
    if (!refusal.isEmpty()) {
      throw new StartException(refusal);
    }
    long done = loop.clock().nanoTime();
    client.refresh();
    return await(next -> next.echoNanos() - done >= 0, ANSWER_LIMIT, "PolarCtrl did not answer");
  }

  /** Removes the node from the topology, unless it sends heartbeats. */
  void forgetIfDown(String node) {
    TopologyView now = view();
    if (now.topology().member(node).isPresent() && !now.states().containsKey(node)) {
      execute(TopologyAction.FORGET, node, 0);
    }
  }

  /** Reports a process exit in the background, for as long as it takes. */
  void reportExit(String node, long pid) {
    var _ = client.send(TopologyAction.EXITED, node, pid);
  }

  /**
   * Hands over to the node, or to the best replica if the name is empty; returns the new primary.
   */
  public Member switchOver(String node, Duration limit) {
    long term = view().topology().appointment().term();
    execute(TopologyAction.SWITCHOVER, node, term);
    return await(
            next ->
                next.topology().appointment().term() > term && next.servingPrimary().isPresent(),
            limit,
            "no node took over")
        .servingPrimary()
        .orElseThrow();
  }

  @Override
  public void close() {
    client.close();
    network.close();
    loop.close();
  }
}
