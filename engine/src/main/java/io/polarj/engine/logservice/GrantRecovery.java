package io.polarj.engine.logservice;

import io.polarj.logstore.protocol.Grant;
import io.polarj.logstore.protocol.Layout;
import io.polarj.logstore.protocol.Links;
import io.polarj.logstore.protocol.LogMessage.Fetch;
import io.polarj.logstore.protocol.LogMessage.Fetched;
import io.polarj.logstore.protocol.Member;
import io.polarj.logstore.protocol.Ticker;
import io.polarj.logstore.protocol.View;
import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.net.Network;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * Rebuilds the grant from the log nodes' views, after the control plane has lost its store. It
 * hears every running node, and needs a write quorum of the newest view, so that it cannot miss a
 * later set of members that has committed anything.
 */
final class GrantRecovery {
  /** The lost store may have granted epochs that no node has seen. */
  private static final long SKIPPED_EPOCHS = 10_000;

  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(5);

  private GrantRecovery() {}

  /** Stores and returns the grant. The caller must be the volume's writer. */
  static Grant run(
      EventLoop loop, Network network, LogDirectory directory, LogServiceSettings settings)
      throws IOException {
    long deadline = System.nanoTime() + settings.quorumTimeout().toNanos();
    while (System.nanoTime() - deadline < 0) {
      // Nodes report to a restarted control plane one after another.
      LockSupport.parkNanos(1_000_000_000L);
      Optional<Grant> rebuilt = rebuild(ask(loop, network, directory.memberLogNodes(), settings));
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

  private static Optional<Grant> rebuild(Map<Long, Fetched> answers) {
    Predicate<Member> answered = node -> answers.containsKey(node.id());
    long epoch =
        SKIPPED_EPOCHS
            + answers.values().stream()
                .mapToLong(answer -> answer.status().promisedEpoch())
                .max()
                .orElse(0);
    return answers.values().stream()
        .flatMap(answer -> answer.view().stream())
        .map(View::grant)
        .max(Comparator.comparingLong(Grant::epoch))
        .filter(newest ->
            newest.layout().logNodes().stream().filter(answered).count() >= Layout.WRITE_QUORUM)
        .map(newest ->
            new Grant(
                epoch,
                epoch,
                newest.firstLsn(),
                newest.layout(),
                isEstablished(newest, answers) ? List.of() : newest.formerNodes()));
  }

  /**
   * A view keeps its former nodes, which may be long gone, even after the grant has dropped them.
   */
  private static boolean isEstablished(Grant grant, Map<Long, Fetched> answers) {
    return grant.layout().logNodes().stream()
            .map(node -> answers.get(node.id()))
            .filter(answer -> answer != null && answer.status().logEpoch() == grant.epoch())
            .count()
        >= Layout.WRITE_QUORUM;
  }
}
