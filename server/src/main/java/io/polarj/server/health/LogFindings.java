package io.polarj.server.health;

import io.polarj.logstore.protocol.Grant;
import io.polarj.logstore.protocol.Layout;
import io.polarj.logstore.protocol.Member;
import io.polarj.platform.FormatLevel;
import io.polarj.polarctrl.protocol.ServiceInfo;
import io.polarj.polarctrl.protocol.ServiceKind;
import io.polarj.polarctrl.protocol.ServiceStatus;
import io.polarj.server.config.Host;
import io.polarj.server.config.LogMemberSpec;
import io.polarj.server.role.Reporter;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The findings about the log nodes and page servers. */
@NullMarked
record LogFindings(ClusterFacts facts, ClusterFacts.Log log) {
  /** No command helps a log that lacks a read quorum or all its pages. */
  Optional<Finding> outage() {
    List<ServiceInfo> nodes = withData(ServiceKind.LOG_NODE);
    List<ServiceInfo> servers = withData(ServiceKind.PAGE_SERVER);
    boolean readable;
    boolean paged;
    if (log.grant().isPresent()) {
      Grant grant = log.grant().get();
      readable = grant.isReadQuorum(member -> includes(nodes, member));
      paged = grant.layout().pageServers().stream().anyMatch(member -> includes(servers, member));
    } else if (facts.summary().unknownChunks() > 0 || !nodes.isEmpty() || !servers.isEmpty()) {
      readable = nodes.size() >= Layout.READ_QUORUM;
      paged = !servers.isEmpty();
    } else {
      return Optional.empty(); // The log has yet to be created.
    }
    return readable && paged
        ? Optional.empty()
        : Optional.of(
            Finding.outage(
                readable
                    ? "no page server has the pages"
                    : "fewer than three log nodes have the log",
                facts.startOr(Finding.RESTORE)));
  }

  private List<ServiceInfo> withData(ServiceKind kind) {
    return live().filter(it -> it.kind() == kind && !it.state().equals(ServiceInfo.SPARE)).toList();
  }

  private Stream<ServiceInfo> live() {
    return log.services().stream().filter(ServiceStatus::live).map(ServiceStatus::service);
  }

  private static boolean includes(List<ServiceInfo> reports, Member member) {
    String id = String.valueOf(member.id());
    return reports.stream().anyMatch(it -> id.equals(it.details().get(ServiceInfo.MEMBER_ID)));
  }

  /** Spares may be down. */
  Optional<Finding> weakness() {
    List<ServiceInfo> serving =
        live().filter(it -> it.state().equals(ServiceInfo.SERVING)).toList();
    List<Member> members =
        log.grant().stream()
            .map(Grant::layout)
            .flatMap(it -> Stream.concat(it.logNodes().stream(), it.pageServers().stream()))
            .toList();
    long working = members.stream().filter(member -> includes(serving, member)).count();
    int wanted = Math.max(LogMemberSpec.MEMBERS, members.size());
    if (working < wanted) {
      String steps = facts.restoreStorage("start or replace");
      return Optional.of(
          Finding.degraded(
              "only %d of the %d log nodes and page servers serve".formatted(working, wanted),
              (steps.isEmpty() ? "" : steps + ", and ") + Finding.AWAIT_REPAIR));
    }
    Grant grant = log.grant().orElseThrow();
    if (!grant.formerNodes().isEmpty()) {
      return Optional.of(
          Finding.degraded("a new log node is still copying the log", Finding.AWAIT_REPAIR));
    }
    return grant.layout().logNodesSharingAHost().stream()
        .filter(_ -> facts.spansHosts() && volumeSurvivesAZoneAndAHost())
        .map(this::sharedHost)
        .min(Comparator.comparing(Finding::level));
  }

  private boolean volumeSurvivesAZoneAndAHost() {
    return facts.redundancy().groups().stream()
        .anyMatch(group -> group.replicas().wanted() == Layout.COPIES);
  }

  private Finding sharedHost(Member node) {
    String problem =
        "both log nodes of zone %s are on %s, so its loss with another zone would stop the database"
            .formatted(node.zone(), node.address().host());
    boolean otherHost =
        facts.hosts().running(Host.Role.STORAGE).stream()
            .filter(host -> host.zone().equals(node.zone()) && !facts.isDrained(host))
            .anyMatch(host -> !host.address().equals(node.address().host()));
    if (!otherHost) {
      return Finding.limited(problem, "add a storage host to that zone");
    }
    return primarySpreadsLogNodes()
        ? Finding.degraded(problem, "start the zone's other hosts, and " + Finding.AWAIT_REPAIR)
        : Finding.limited(problem, "upgrade the primary, which then moves one of them");
  }

  /** A rolling upgrade must not wait for what its old primary never does. */
  private boolean primarySpreadsLogNodes() {
    String primary = facts.nodes().topology().appointment().node();
    return live()
        .filter(it -> it.name().equals(primary))
        .allMatch(it -> Reporter.maxFormatLevel(it.details()).atLeast(FormatLevel.V0_6));
  }
}
