package io.polarj.server.health;

import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.topology.MemberState;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import io.polarj.server.config.Host;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A cluster is healthy if all its parts work, and it would survive each loss that its topology
 * promises to survive:
 *
 * <ul>
 *   <li>Writes continue without any one host or zone.
 *   <li>With six copies, a zone and one more host take no acknowledged write with them.
 * </ul>
 */
@NullMarked
public final class ClusterHealth {
  private ClusterHealth() {}

  /** Empty if the cluster is healthy. The first finding is the one to remedy first. */
  public static List<Finding> findings(ClusterFacts facts) {
    return findings(
        facts,
        facts.log().map(it -> new LogFindings(facts, it)),
        Stream.concat(ofNodes(facts).stream(), limitsOfRoles(facts)));
  }

  /**
   * The health of the storage and of a further instance, which has nodes only while it is awake.
   */
  public static List<Finding> findings(
      ClusterFacts facts, InstanceRecord instance, Optional<TopologyView> nodes) {
    String remedy =
        "run `polarj status --instance " + instance.name() + "`, and see the instance's logs";
    return findings(
        facts,
        Optional.empty(),
        Stream.of(
                instance.problems().stream()
                    .map(problem -> Finding.degraded("the instance fails on " + problem, remedy)),
                nodes.flatMap(view -> ofNodes(view, remedy)).stream(),
                facts.spansHosts() ? CtrlFindings.limit(facts).stream() : Stream.<Finding>empty())
            .flatMap(Function.identity()));
  }

  private static List<Finding> findings(
      ClusterFacts facts, Optional<LogFindings> log, Stream<Finding> ofDatabase) {
    if (facts.redundancy().reportsDue()) {
      return List.of(
          Finding.degraded(
              "not all ChunkServers have reported to PolarCtrl yet",
              "wait a few seconds, and run `polarj status`"));
    }
    return Stream.of(
            log.flatMap(LogFindings::outage).stream(),
            new ChunkFindings(facts).all(),
            facts.store().flatMap(CtrlFindings::ofStore).stream(),
            log.flatMap(LogFindings::weakness).stream(),
            ofDatabase)
        .flatMap(Function.identity())
        .sorted(Comparator.comparing(Finding::level))
        .toList();
  }

  private static Optional<Finding> ofNodes(ClusterFacts facts) {
    TopologyView view = facts.nodes();
    return ofNodes(
        view,
        view.states().isEmpty() && facts.spansHosts()
            ? "start one of %s; if they are lost, give a running host the role database"
                .formatted(names(facts.hosts().running(Host.Role.DATABASE)))
            : "run `polarj host wait`, which returns once a node has taken over");
  }

  private static Optional<Finding> ofNodes(TopologyView view, String outageRemedy) {
    if (view.servingPrimary().isEmpty()) {
      return Optional.of(Finding.outage("no node takes writes", outageRemedy));
    }
    return view.topology().members().stream()
        .filter(member -> !view.topology().appointment().names(member))
        .filter(member -> view.states().get(member.name()) != MemberState.REPLICA)
        .map(member ->
            Finding.degraded(
                member.name() + " does not serve",
                "run `polarj host wait` while it restarts; if its host is down, start that first"))
        .findFirst();
  }

  /** Roles change only with restarts, so these limits must not keep a host from restarting. */
  private static Stream<Finding> limitsOfRoles(ClusterFacts facts) {
    if (!facts.spansHosts()) {
      return Stream.empty();
    }
    List<Host> nodes =
        facts.hosts().running(Host.Role.DATABASE).stream()
            .filter(host -> facts.nodes().topology().member(host.node()).isPresent())
            .toList();
    return Stream.concat(
        CtrlFindings.limit(facts).stream(),
        domainWith(nodes, nodes.size())
            .map(domain ->
                Finding.limited(
                    "the loss of %s would leave no database node".formatted(domain),
                    "give another host the role database, or run `polarj reader add`"))
            .stream());
  }

  /** A host or a zone that has at least that many of the hosts. */
  static Optional<String> domainWith(List<Host> hosts, int count) {
    return Stream.concat(
            hosts.stream().filter(_ -> count <= 1).map(host -> "host " + host.name()),
            hosts.stream()
                .map(Host::zone)
                .filter(zone -> !zone.isEmpty())
                .filter(
                    zone -> hosts.stream().filter(it -> it.zone().equals(zone)).count() >= count)
                .map(zone -> "zone " + zone))
        .findFirst();
  }

  static String names(List<Host> hosts) {
    return hosts.stream().map(Host::name).collect(Collectors.joining(", "));
  }
}
