package io.polarj.server.command;

import io.polarj.platform.FormatLevel;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.PeerProbe;
import io.polarj.polarctrl.protocol.ServiceInfo;
import io.polarj.polarctrl.protocol.ServiceKind;
import io.polarj.polarctrl.protocol.ServiceStatus;
import io.polarj.polarctrl.protocol.StatusReply;
import io.polarj.server.cluster.TopologyConnection;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.config.Transport;
import io.polarj.server.node.NodeRow;
import io.polarj.server.role.Reporter;
import io.polarj.server.security.ClusterSecurity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The release of every role of a running cluster.
 *
 * @param level the database's format level; empty without a primary
 */
record RoleVersions(List<Row> rows, Optional<FormatLevel> level) {
  /**
   * @param release empty if the role does not answer
   */
  record Row(String name, String role, Optional<FormatLevel> release, String note) {
    boolean reads(FormatLevel level) {
      return release.filter(own -> own.atLeast(level)).isPresent();
    }

    String text() {
      return "%-26s %-12s %s"
          .formatted(name, role, release.map(own -> "release " + own + note).orElse(note));
    }
  }

  /** Database nodes and proxies report to PolarCtrl. The storage roles are asked directly. */
  static RoleVersions read(Path data) {
    try (RemoteCtrl remote = RemoteCtrl.open(data);
        TopologyConnection topology = RemoteCtrl.topology(data)) {
      StatusReply status = remote.ctrl().status();
      List<NodeRow> nodes = NodeRow.of(topology.view(), status.services());
      List<Row> rows = new ArrayList<>(storage(remote.cluster(), Settings.read(data), status));
      nodes.forEach(node -> rows.add(node(node)));
      status.services().stream()
          .filter(ServiceStatus::live)
          .map(ServiceStatus::service)
          .filter(info ->
              info.kind() == ServiceKind.PROXY
                  || info.kind() == ServiceKind.POLARSWITCH
                  || info.kind().isLogMember())
          .forEach(info -> rows.add(service(info)));
      return new RoleVersions(
          rows, nodes.stream().flatMap(node -> node.formatLevel().stream()).findFirst());
    } catch (IOException e) {
      throw new StartException("polarctrl does not answer: " + e.getMessage(), e);
    }
  }

  /** RDMA cannot be probed. It is limited to one host, whose roles share the nodes' release. */
  private static List<Row> storage(ClusterIdentity cluster, Settings settings, StatusReply status) {
    List<Row> rows = new ArrayList<>();
    if (settings.transport() == Transport.TCP) {
      PeerProbe probe = new PeerProbe(cluster.clusterId(), ClusterSecurity.tls(settings));
      cluster
          .polarCtrlInstances()
          .forEach(address -> rows.add(probed(probe, address.toString(), "polarctrl", address)));
      status.nodes().stream()
          .filter(node -> node.live() || node.chunks() > 0)
          .forEach(node ->
              rows.add(probed(probe, "chunkserver-" + node.node(), "chunkserver", node.address())));
    }
    return rows;
  }

  private static Row probed(PeerProbe probe, String name, String role, Address address) {
    try {
      return new Row(name, role, Optional.of(probe.maxFormatLevel(address)), "");
    } catch (IOException e) {
      return new Row(name, role, Optional.empty(), "does not answer: " + e.getMessage());
    }
  }

  private static Row node(NodeRow node) {
    return node.details().isEmpty()
        ? new Row(node.name(), node.role(), Optional.empty(), "has not reported")
        : new Row(
            node.name(),
            node.role(),
            Optional.of(node.maxFormatLevel()),
            node.isRemoteStandby() ? " (the oldest among its hosts and standbys)" : "");
  }

  private static Row service(ServiceInfo info) {
    return new Row(
        info.name(),
        info.kind().name().toLowerCase(Locale.ROOT),
        Optional.of(Reporter.maxFormatLevel(info.details())),
        "");
  }
}
