package io.polarj.engine.logservice;

import io.polarj.logstore.protocol.Links;
import io.polarj.logstore.protocol.LogMessage;
import io.polarj.logstore.protocol.NodeStatus;
import io.polarj.logstore.protocol.Ticker;
import io.polarj.platform.net.Message;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToLongFunction;

/** Asks the log nodes where the log starts and ends, without fencing its writer. */
final class LogSurvey {
  /** {@code endLsn} is durable, and covers all redo that was durable before the survey. */
  record Range(long startLsn, long endLsn) {}

  private final LogConnection connection;
  private final CompletableFuture<Range> result = new CompletableFuture<>();
  private final Map<Long, NodeStatus> statuses = new HashMap<>();
  private final Links links;
  private final Ticker ticker;
  private long targetLsn = Long.MAX_VALUE;

  private LogSurvey(LogConnection connection) {
    this.connection = connection;
    this.links = new Links(connection.network, this::onReply);
    this.ticker = new Ticker(connection.loop, connection.settings.log().tickNanos(), this::ask);
  }

  static Range run(LogConnection connection) throws IOException {
    LogSurvey survey = new LogSurvey(connection);
    connection.loop.execute(() -> {
      survey.ticker.start();
      survey.ask();
    });
    try {
      return LogConnection.await(
          survey.result,
          connection.settings.quorumTimeout(),
          () ->
              "the end of the log is unknown: fewer than three log nodes answer, or no primary has recovered it");
    } finally {
      connection.loop.execute(() -> {
        survey.ticker.close();
        survey.links.close();
      });
    }
  }

  private void ask() {
    connection
        .grant()
        .allNodes()
        .forEach(node -> links.send(node, new LogMessage.Inquire(node.id())));
  }

  /** The longest log of a read quorum has all durable redo. Its tail becomes durable or is cut. */
  private void onReply(Message message) {
    if (!(message instanceof LogMessage.Status(NodeStatus status))) {
      return;
    }
    statuses.put(status.nodeId(), status);
    if (connection.grant().isReadQuorum(node -> statuses.containsKey(node.id()))) {
      targetLsn = Math.min(targetLsn, highest(NodeStatus::completeLsn));
      if (highest(NodeStatus::durableLsn) >= targetLsn) {
        result.complete(new Range(highest(NodeStatus::startLsn), highest(NodeStatus::durableLsn)));
      }
    }
  }

  private long highest(ToLongFunction<NodeStatus> lsn) {
    return statuses.values().stream().mapToLong(lsn).max().orElseThrow();
  }
}
