package io.polarj.server.console;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.polarctrl.admin.Answer;
import io.polarj.polarctrl.instance.InstanceSpec;
import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.RefusedException;
import io.polarj.server.backup.BackupTargets;
import io.polarj.server.node.NodeRow;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Checks the requests of the console's buttons, and turns them into commands. Thread-safe. */
@NullMarked
final class ActionRoutes {
  private ActionRoutes() {}

  static Answer switchOver(WatchedInstance instance, JsonNode body) throws IOException {
    if (body.isObject() && body.isEmpty()) {
      return start(instance, "switchover", name -> List.of("switchover", "--instance=" + name));
    }
    String to = body.path("to").asText();
    List<String> replicas =
        instance.requireAwake().nodes().stream()
            .map(DatabaseProbe.Node::row)
            .filter(row -> row.role().equals("replica"))
            .map(NodeRow::name)
            .toList();
    if (!replicas.contains(to)) {
      throw new RefusedException(
          CtrlStatus.INVALID, "\"to\" must name a serving replica: one of " + replicas);
    }
    return start(
        instance, "switchover", name -> List.of("switchover", "--instance=" + name, "--to=" + to));
  }

  static Answer addReader(WatchedInstance instance) throws IOException {
    return start(
        instance,
        "add-reader",
        name ->
            instance
                .record()
                .map(record -> oneMoreReplica(name, record.spec()))
                .orElse(List.of("reader", "add")));
  }

  private static List<String> oneMoreReplica(String name, InstanceSpec spec) {
    if (!spec.hasBlock()) {
      throw new RefusedException(
          CtrlStatus.INVALID,
          "the first replica restarts this branch; add it with `polarj instance set --replicas 1`");
    }
    return List.of("instance", "set", name, "--replicas=" + (spec.replicas() + 1));
  }

  static Answer backUp(WatchedInstance instance, JsonNode body) throws IOException {
    String target = BackupTargets.defaultTarget(instance.settings());
    if (target.isEmpty() || !body.isEmpty()) {
      throw new RefusedException(
          CtrlStatus.INVALID,
          "a backup takes no parameters and needs the setting backup.target "
              + (instance.record().isEmpty() ? "in polarj.conf" : "from `polarj instance set`"));
    }
    return start(
        instance,
        "backup",
        name -> List.of("backup", "create", "--instance=" + name, "--to=" + target));
  }

  private static Answer start(
      WatchedInstance instance, String action, Function<String, List<String>> command)
      throws IOException {
    return Answer.json(202, instance.start(action, command));
  }
}
