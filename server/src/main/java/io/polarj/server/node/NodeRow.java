package io.polarj.server.node;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.net.Address;
import io.polarj.polarctrl.protocol.ServiceInfo;
import io.polarj.polarctrl.protocol.ServiceKind;
import io.polarj.polarctrl.protocol.ServiceStatus;
import io.polarj.polarctrl.topology.Member;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import io.polarj.server.role.Reporter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * A database node or a remote standby in {@code polarj status}.
 *
 * @param pid null for a remote standby and for a node without a process
 */
public record NodeRow(
    String name,
    String role,
    Address address,
    Long pid,
    String state,
    long durableLsn,
    long appliedLsn,
    long lagBytes,
    Map<String, String> details) {
  private static final String PRIMARY = "primary";
  private static final String STANDBY = "standby";

  /**
   * The state already shows the lag and refused writes, and {@code polarj upgrade status} the
   * levels.
   */
  private static final Set<String> JSON_ONLY =
      Set.of(
          "lag_millis",
          ServiceInfo.IDLE_UNTIL,
          NodeReport.FORMAT_LEVEL,
          Reporter.MAX_FORMAT_LEVEL,
          ServiceInfo.OVERWRITES_REFUSED);

  /** Joins the topology with the nodes' reports. The primary comes first. */
  public static List<NodeRow> of(TopologyView view, List<ServiceStatus> services) {
    Map<String, ServiceStatus> reports = new TreeMap<>();
    services.forEach(status -> reports.put(status.service().name(), status));
    long newest =
        view.topology()
            .primary()
            .map(member -> reports.get(member.name()))
            .map(status -> status.service().durableLsn())
            .orElse(0L);
    List<NodeRow> rows = new ArrayList<>();
    for (Member member : view.topology().members()) {
      ServiceStatus status = reports.remove(member.name());
      NodeRow row =
          row(
              member.name(),
              role(view, member, status),
              member.sqlAddress(),
              member.mayBeAlive() ? member.pid() : null,
              status,
              view.states().containsKey(member.name()),
              newest);
      rows.add(view.topology().appointment().names(member) ? 0 : rows.size(), row);
    }
    for (ServiceStatus status : reports.values()) {
      ServiceInfo remote = status.service();
      if (remote.kind() == ServiceKind.STANDBY && status.live()) {
        rows.add(row(remote.name(), STANDBY, remote.address(), null, status, true, newest));
      }
    }
    return rows;
  }

  private static NodeRow row(
      String name,
      String role,
      Address address,
      Long pid,
      ServiceStatus status,
      boolean live,
      long newestLsn) {
    if (status == null) {
      return new NodeRow(name, role, address, pid, "no report yet", 0, 0, 0, Map.of());
    }
    ServiceInfo report = status.service();
    return new NodeRow(
        name,
        role,
        address,
        pid,
        live ? report.state() : "DOWN for " + status.ageMillis() + " ms",
        report.durableLsn(),
        report.appliedLsn(),
        Math.max(0, newestLsn - report.appliedLsn()),
        report.details());
  }

  private static String role(TopologyView view, Member member, ServiceStatus status) {
    return switch (view.states().get(member.name())) {
      case null -> member.phase() == Member.Phase.REQUESTED ? "joining" : "down";
      case JOINING -> "joining";
      case REPLICA -> "replica";
      case PROMOTING -> "promoting";
      case DEMOTING -> "demoting";
      case PRIMARY -> {
        if (!view.topology().appointment().names(member)) {
          yield "demoting";
        }
        yield status != null && status.service().kind() == ServiceKind.STANDBY ? STANDBY : PRIMARY;
      }
    };
  }

  public boolean isRemoteStandby() {
    return role.equals(STANDBY) && pid == null;
  }

  public boolean takesWrites() {
    return role.equals(PRIMARY)
        && !state.equals(NodeReport.WAITING_FOR_STORAGE)
        && !details.containsKey(NodeReport.WRITE_ERROR);
  }

  /** The database's level, if this node writes the volume. */
  public Optional<FormatLevel> formatLevel() {
    int code = Integer.parseInt(details.getOrDefault(NodeReport.FORMAT_LEVEL, "0"));
    return role.equals(PRIMARY) || details.containsKey(NodeReport.FORMAT_LEVEL)
        ? Optional.of(FormatLevel.ofPeer(code))
        : Optional.empty();
  }

  /** The highest level that the node is known to read. */
  public FormatLevel maxFormatLevel() {
    return Reporter.maxFormatLevel(details);
  }

  public String text() {
    String position =
        role.equals(PRIMARY)
            ? "durable LSN %d, newest LSN %d".formatted(durableLsn, appliedLsn)
            : "applied LSN %d, lag %d bytes".formatted(appliedLsn, lagBytes);
    StringBuilder line =
        new StringBuilder(
            "%-14s %-22s %s, %s, role %s".formatted(name, address, state, position, role));
    details.forEach((key, value) -> {
      if (!JSON_ONLY.contains(key)) {
        line.append(", ").append(key.replace('_', ' ')).append(' ').append(value);
      }
    });
    return line.toString();
  }

  public void addTo(ArrayNode nodes) {
    ObjectNode json =
        nodes
            .addObject()
            .put("name", name)
            .put("role", role)
            .put("address", address.toString())
            .put("pid", pid)
            .put("state", state)
            .put("durable_lsn", durableLsn)
            .put("applied_lsn", appliedLsn)
            .put("lag_bytes", lagBytes);
    details.forEach((key, value) -> {
      if (value.matches("\\d{1,18}")) {
        json.put(key, Long.parseLong(value));
      } else {
        json.put(key, value);
      }
    });
  }
}
