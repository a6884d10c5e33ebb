package io.polarj.server.console;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.polarctrl.admin.Answer;
import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.RefusedException;
import io.polarj.server.monitor.SessionList;
import io.polarj.sql.session.ClientInfo;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The session list and KILL. Thread-safe. */
final class SessionRoutes {
  private record NodeSessions(
      String node, long incarnation, int total, List<ClientInfo> sessions) {}

  private final WatchedInstance instance;

  SessionRoutes(WatchedInstance instance) {
    this.instance = instance;
  }

  Answer list() throws IOException {
    List<NodeSessions> answered = new ArrayList<>();
    List<String> missing = new ArrayList<>();
    Optional<DatabaseProbe> probe = instance.probe();
    for (DatabaseProbe.Node node : instance.nodes()) {
      Optional<SessionList> list =
          probe.isPresent() ? probe.get().sessions(node) : Optional.empty();
      String name = node.row().name();
      if (list.isPresent()) {
        answered.add(
            new NodeSessions(name, node.incarnation(), list.get().total(), list.get().sessions()));
      } else if (!node.row().isRemoteStandby()) {
        missing.add(name);
      }
    }
    return Answer.json(200, Map.of("nodes", answered, "missing", missing));
  }

  /** Connection IDs start over with a node, so a request names the run that it has seen. */
  Answer kill(JsonNode body) throws IOException {
    JsonNode connection = body.path("connection");
    JsonNode queryOnly = body.path("queryOnly");
    if (!body.path("node").isTextual()
        || !isLong(body.path("incarnation"))
        || !isLong(connection)
        || !(queryOnly.isBoolean() || queryOnly.isMissingNode())) {
      throw new RefusedException(
          CtrlStatus.INVALID,
          "send node, incarnation and connection as /v1/sessions lists them, and optionally queryOnly: true");
    }
    DatabaseProbe probe = instance.requireAwake();
    DatabaseProbe.Node node = find(body.get("node").asText(), body.get("incarnation").asLong());
    String subject = "connection " + connection.asLong() + " on " + probe.title(node);
    Optional<Boolean> existed = probe.kill(node, connection.asLong(), queryOnly.asBoolean());
    if (existed.isEmpty()) {
      throw new RefusedException(
          CtrlStatus.TIMED_OUT, "the node did not answer; check whether " + subject + " remains");
    }
    if (!existed.get()) {
      throw new RefusedException(CtrlStatus.NOT_FOUND, subject + " has already ended");
    }
    String text = (queryOnly.asBoolean() ? "KILL QUERY of " : "KILL of ") + subject;
    Event event =
        Event.unique(System.currentTimeMillis(), Event.Kind.KILL, Event.Severity.INFO, text, "");
    instance.history().add(History.Part.EVENTS, event);
    return Answer.json(200, event);
  }

  private static boolean isLong(JsonNode value) {
    return value.isIntegralNumber() && value.canConvertToLong();
  }

  private DatabaseProbe.Node find(String name, long incarnation) throws IOException {
    return instance.nodes().stream()
        .filter(node -> node.row().name().equals(name) && node.incarnation() == incarnation)
        .findAny()
        .orElseThrow(() ->
            new RefusedException(
                CtrlStatus.NOT_FOUND,
                "that node has stopped or restarted; list the sessions again"));
  }
}
