package io.polarj.server.console;

import io.polarj.backup.schedule.BackupScheduler;
import io.polarj.engine.api.WriteDelay;
import io.polarj.polarctrl.protocol.ServiceInfo;
import io.polarj.polarctrl.protocol.ServiceStatus;
import io.polarj.polarctrl.view.ClusterView;
import io.polarj.polarctrl.view.NodeState;
import io.polarj.polarctrl.view.NodeView;
import io.polarj.server.console.Event.Kind;
import io.polarj.server.console.Event.Severity;
import io.polarj.server.node.NodeReport;
import io.polarj.server.node.NodeRow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Logs when a problem begins and ends. A problem must show in two consecutive samples, since roles
 * look down for a moment when they or PolarCtrl start.
 */
final class Problems {
  private static final long LONG_PURGE_HOLD_SECONDS = 60;

  /** The text identifies the problem, so figures belong in the detail. */
  record Problem(Kind kind, Severity severity, String text, String detail) {}

  private record Open(Problem problem, long sinceMillis, boolean logged) {}

  private Map<String, Open> open = Map.of();

  static List<Problem> ofNodes(List<NodeRow> nodes) {
    List<Problem> found = new ArrayList<>();
    for (NodeRow node : nodes) {
      String name = "Node " + node.name();
      if (node.role().equals("down")) {
        found.add(new Problem(Kind.NODE, Severity.WARNING, name + " is down", ""));
        continue;
      }
      found.addAll(ofSessions(node));
      found.addAll(ofSchedule(node.details()));
      String writeError = node.details().get("write_error");
      if (writeError != null) {
        found.add(new Problem(Kind.NODE, Severity.ERROR, name + " cannot write", writeError));
      }
      if (node.details().containsKey(NodeReport.RETENTION_SHORTENED)) {
        String text = "Low space is emptying the recycle bin or shortening the flashback window";
        found.add(new Problem(Kind.STORAGE, Severity.WARNING, text, "Add space, or drop tables."));
      }
      String archiveError = node.details().get("archive_error");
      if (archiveError != null) {
        found.add(new Problem(Kind.BACKUP, Severity.ERROR, "Redo archiving fails", archiveError));
      }
    }
    return found;
  }

  static List<Problem> ofStorage(List<NodeView> servers, ClusterView cluster) {
    List<Problem> found = new ArrayList<>();
    for (NodeView server : servers) {
      if (server.replicas() == 0 && server.state() != NodeState.LOST) {
        continue; // It may have been drained and stopped.
      }
      String name = "ChunkServer " + server.node();
      if (server.state() == NodeState.LOST
          || (server.state() != NodeState.UP && !server.disk().equals("FAILED"))) {
        String text = name + " is " + (server.state() == NodeState.LOST ? "lost" : "down");
        found.add(new Problem(Kind.STORAGE, Severity.WARNING, text, server.diskMessage()));
      } else if (!server.disk().equals("HEALTHY")) {
        String text = "The disk of " + name + " is " + Event.words(server.disk());
        found.add(new Problem(Kind.STORAGE, Severity.WARNING, text, server.diskMessage()));
      }
    }
    if (cluster.unavailable() > 0) {
      String detail = cluster.unavailable() + " of " + cluster.chunks() + " chunks";
      found.add(new Problem(Kind.STORAGE, Severity.ERROR, "Chunks lack a majority", detail));
    }
    return found;
  }

  static List<Problem> ofSchedule(Map<String, String> details) {
    List<Problem> found = new ArrayList<>();
    String error = details.get(BackupScheduler.ERROR);
    if (error != null) {
      found.add(new Problem(Kind.BACKUP, Severity.ERROR, "The backup schedule fails", error));
    }
    String findings = details.get(BackupScheduler.VERIFY_ERROR);
    if (findings != null) {
      found.add(new Problem(Kind.BACKUP, Severity.ERROR, "Backup verification fails", findings));
    }
    return found;
  }

  static List<Problem> ofSessions(NodeRow node) {
    List<Problem> found = new ArrayList<>();
    Map<String, String> details = node.details();
    if (details.containsKey(NodeReport.CONNECTION_LIMIT_REACHED)) {
      String text = "Node " + node.name() + " has reached max.connections";
      found.add(
          new Problem(Kind.NODE, Severity.WARNING, text, "End sessions, or raise the limit."));
    }
    if (details.containsKey(NodeReport.AUDIT_FAILING)) {
      String text = "Node " + node.name() + " cannot write its audit log";
      found.add(new Problem(Kind.NODE, Severity.ERROR, text, "Check the log's disk."));
    }
    long heldSeconds = Long.parseLong(details.getOrDefault(NodeReport.PURGE_HELD_SECONDS, "0"));
    if (heldSeconds >= LONG_PURGE_HOLD_SECONDS) {
      String text = "Purge is held back by " + details.get(NodeReport.PURGE_HELD_BY);
      found.add(
          new Problem(Kind.NODE, Severity.WARNING, text, "Undo grows until its snapshot ends."));
    }
    List<String> delays =
        List.of(details.getOrDefault(NodeReport.WRITERS_DELAYED_BY, "").split(" "));
    for (WriteDelay cause : WriteDelay.values()) {
      if (delays.contains(cause.label())) {
        found.add(ofDelay(cause));
      }
    }
    return found;
  }

  private static Problem ofDelay(WriteDelay cause) {
    String remedy =
        switch (cause) {
          case FLUSHING -> "Check the disks, or raise redo.age.max.";
          case PURGE -> "Give the primary more cores or a larger buffer pool.";
          case REPLICAS -> "Give the replicas more cores, or reduce their queries.";
        };
    String text = "Writers are slowed down, because " + cause.label() + " cannot keep up";
    return new Problem(Kind.NODE, Severity.WARNING, text, remedy);
  }

  static List<Problem> ofLogMembers(List<ServiceStatus> members) {
    List<Problem> found = new ArrayList<>();
    for (ServiceStatus member : members) {
      ServiceInfo info = member.service();
      if (!member.live()) {
        found.add(new Problem(Kind.STORAGE, Severity.WARNING, info.name() + " is down", ""));
      } else if (info.state().equals(ServiceInfo.OUT_OF_SPACE)) {
        String remedy = "It stores no pages until you free space on its disk.";
        found.add(
            new Problem(Kind.STORAGE, Severity.WARNING, info.name() + " is out of space", remedy));
      } else if (!List.of(ServiceInfo.SERVING, ServiceInfo.SPARE).contains(info.state())) {
        found.add(
            new Problem(
                Kind.STORAGE, Severity.WARNING, info.name() + " does not serve", info.state()));
      }
    }
    return found;
  }

  List<Event> observe(List<Problem> current, long millis) {
    List<Event> events = new ArrayList<>();
    Map<String, Open> ended = new LinkedHashMap<>(open);
    Map<String, Open> next = new HashMap<>();
    for (Problem problem : current) {
      Open before = ended.remove(problem.text());
      long since = before == null ? millis : before.sinceMillis();
      if (before != null && !before.logged()) {
        events.add(
            Event.unique(
                since, problem.kind(), problem.severity(), problem.text(), problem.detail()));
      }
      next.putIfAbsent(problem.text(), new Open(problem, since, before != null));
    }
    for (Open over : ended.values()) {
      if (over.logged()) {
        events.add(
            Event.unique(
                millis,
                over.problem().kind(),
                Severity.INFO,
                "Ended: " + over.problem().text(),
                "It lasted " + Event.seconds(millis - over.sinceMillis())));
      }
    }
    open = next;
    return events;
  }
}
