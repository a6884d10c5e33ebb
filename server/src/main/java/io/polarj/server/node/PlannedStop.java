package io.polarj.server.node;

import io.polarj.platform.net.Network;
import io.polarj.polarctrl.client.TopologyClient;
import io.polarj.polarctrl.topology.Member;
import io.polarj.polarctrl.topology.MemberState;
import io.polarj.polarctrl.topology.TopologyAction;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import io.polarj.replication.failover.NodeAgent;
import io.polarj.server.config.FailoverKeys;
import io.polarj.server.config.StopProgress;
import io.polarj.sql.protocol.MySqlServer;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves a stopping node's clients away, so that proxied sessions see a pause and no error.
 *
 * <ol>
 *   <li>A primary with a serving replica lets its open work finish, and then switches over. It
 *       waits until the successor serves: its host's ChunkServers and PolarCtrl stop next, and a
 *       promotion that loses them waits for timeouts and elections.
 *   <li>A primary that remains in office returns its sessions to the proxies, which wait for the
 *       next primary.
 *   <li>The replica waits until PolarCtrl has withdrawn it, and drains its readers.
 * </ol>
 *
 * <p>The caller must no longer report its replica as serving, nor accept a promotion. Every step
 * has a deadline, and none needs the one before it to have succeeded.
 */
final class PlannedStop {
  private static final Logger LOG = LoggerFactory.getLogger(PlannedStop.class);
  private static final Duration SILENT_CTRL_LIMIT = Duration.ofSeconds(2);

  /**
   * Clients are served during this wait. Without a switchover, they would pause until this node has
   * flushed its pages and exited, so a PolarCtrl that is only slow gets more time.
   */
  private static final Duration RUNNING_CTRL_LIMIT = Duration.ofSeconds(10);

  private static final Duration HANDOVER_MARGIN = Duration.ofSeconds(15);

  private final NodeEnvironment node;
  private final Network network;
  private final Member self;
  private final Duration drainLimit;
  private final Duration ctrlLimit;
  private TopologyView view;

  PlannedStop(NodeEnvironment node, Network network, NodeAgent agent) {
    this.node = node;
    this.network = network;
    self = agent.self();
    ctrlLimit =
        agent.heardPolarCtrlWithin(SILENT_CTRL_LIMIT.toNanos())
            ? RUNNING_CTRL_LIMIT
            : SILENT_CTRL_LIMIT;
    drainLimit = node.settings().get(FailoverKeys.DRAIN_TIMEOUT);
  }

  /** Each supplier returns null while the node does not serve in that role. */
  void run(Supplier<MySqlServer> primary, Supplier<MySqlServer> replica) {
    try (TopologyClient topology =
        new TopologyClient(
            node.loop(),
            network,
            node.cluster().polarCtrl(),
            node.cluster().instance().election(),
            new SecureRandom().nextLong(),
            this::received)) {
      await(next -> next.states().get(self.name()) != MemberState.REPLICA, ctrlLimit)
          .filter(this::hasSuccessor)
          .ifPresent(current -> handOver(topology, current, primary.get()));
    }
    MySqlServer writer = primary.get();
    if (writer != null) {
      LOG.info("{} stops without a switchover, so writes wait for the next primary", self.name());
      waiting(drainLimit, () -> writer.drainProxied(drainLimit));
    }
    MySqlServer reader = replica.get();
    if (reader != null) {
      waiting(drainLimit, () -> reader.drain(drainLimit));
      reader.disconnect();
    }
  }

  private boolean hasSuccessor(TopologyView current) {
    return current.topology().appointment().names(self)
        && current.states().containsValue(MemberState.REPLICA);
  }

  private void handOver(TopologyClient topology, TopologyView current, MySqlServer server) {
    if (server != null) {
      waiting(drainLimit, () -> server.finishOpenWork(drainLimit));
    }
    long term = current.topology().appointment().term();
    CompletableFuture<String> answer = topology.send(TopologyAction.SWITCHOVER, "", term);
    String refusal =
        answer
            .completeOnTimeout(
                "PolarCtrl does not answer", ctrlLimit.toMillis(), TimeUnit.MILLISECONDS)
            .join();
    if (!refusal.isEmpty()) {
      LOG.info("{} could not request a switchover: {}", self.name(), refusal);
    }
    // An operator's switchover, or a request whose answer was late, must also run to its end.
    if (refusal.isEmpty() || await(TopologyView::handOver, Duration.ZERO).isPresent()) {
      Duration limit = drainLimit.plus(HANDOVER_MARGIN);
      waiting(
          "the next primary", limit, () -> await(next -> next.settledWithout(self.name()), limit));
    }
  }

  private void waiting(Duration limit, Runnable step) {
    waiting("open transactions", limit, step);
  }

  private void waiting(String what, Duration limit, Runnable step) {
    try (StopProgress _ =
        StopProgress.countDown(node.dataDirectory().resolve("log"), what, limit)) {
      step.run();
    }
  }

  private synchronized void received(TopologyView next) {
    view = next;
    notifyAll();
  }

  private synchronized Optional<TopologyView> await(
      Predicate<TopologyView> condition, Duration limit) {
    long deadline = System.nanoTime() + limit.toNanos();
    try {
      while (view == null || !condition.test(view)) {
        long left = deadline - System.nanoTime();
        if (left <= 0) {
          return Optional.empty();
        }
        TimeUnit.NANOSECONDS.timedWait(this, left);
      }
      return Optional.of(view);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }
}
