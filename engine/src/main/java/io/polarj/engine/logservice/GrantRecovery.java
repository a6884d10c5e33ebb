package io.polarj.engine.logservice;

import io.polarj.logstore.control.LostGrant;
import io.polarj.logstore.protocol.Grant;
import io.polarj.logstore.protocol.Links;
import io.polarj.logstore.protocol.LogMessage.Fetch;
import io.polarj.logstore.protocol.LogMessage.Fetched;
import io.polarj.logstore.protocol.Member;
import io.polarj.logstore.protocol.Ticker;
import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.net.Network;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/** Asks all running log nodes for their views, and stores the {@link LostGrant}. */
final class GrantRecovery {
  /** A running node has reported to the control plane by then. */
  private static final Duration REPORT_TIME = Duration.ofSeconds(10);

  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(5);

  private GrantRecovery() {}

  /** Stores and returns the grant. The caller must be the volume's writer. */
  static Grant run(
      EventLoop loop, Network network, LogDirectory directory, LogServiceSettings settings)
      throws IOException {
    long startNanos = System.nanoTime();
    long reportNanos = Math.min(REPORT_TIME.toNanos(), settings.loss().toNanos());
    while (System.nanoTime() - startNanos < settings.quorumTimeout().toNanos()) {
      // Nodes report to a restarted control plane one after another.
      LockSupport.parkNanos(1_000_000_000L);
      boolean allHeard = System.nanoTime() - startNanos >= reportNanos;
      Optional<Grant> rebuilt =
          LostGrant.rebuild(ask(loop, network, directory.memberLogNodes(), settings), allHeard);
      if (rebuilt.isPresent()) {
        directory.replace(Optional.empty(), rebuilt.get());
        return directory.grant().orElseThrow(LogStorage::unknownLog);
      }
    }
    throw LogStorage.unknownLog();
  }

  private static Map<Long, Fetched> ask(
      EventLoop loop, Network network, List<Member> nodes, LogServiceSettings settings)
      throws IOException {
    if (nodes.isEmpty()) {
      return Map.of();
    }
    Map<Long, Fetched> answers = new HashMap<>();
    CompletableFuture<Map<Long, Fetched>> all = new CompletableFuture<>();
    Links links =
        new Links(
            network,
            message -> {
              if (message instanceof Fetched answer) {
                answers.put(answer.status().nodeId(), answer);
                if (answers.size() == nodes.size()) {
                  all.complete(Map.copyOf(answers));
                }
              }
            });
    Ticker ticker =
        new Ticker(
            loop,
            settings.log().tickNanos(),
            () -> nodes.forEach(node -> links.send(node, new Fetch(node.id(), 0, 0, 0, 0))));
    loop.execute(ticker::start);
    try {
      return LogConnection.await(
          all, ANSWER_TIMEOUT, () -> "a log node that reports to PolarCtrl does not answer");
    } finally {
      loop.execute(() -> {
        ticker.close();
        links.close();
      });
    }
  }
}
