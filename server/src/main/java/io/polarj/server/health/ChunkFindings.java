package io.polarj.server.health;

import io.polarj.polarctrl.state.placement.FailureDomain;
import io.polarj.polarctrl.store.NodeAdmin;
import io.polarj.polarctrl.view.ClusterView;
import io.polarj.polarctrl.view.NodeView;
import io.polarj.polarctrl.view.RedundancyView.Group;
import io.polarj.polarctrl.view.RedundancyView.Replicas;
import io.polarj.server.admin.StorageAdmin;
import io.polarj.server.config.Host;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The findings about the ChunkServers and their chunks. */
@NullMarked
record ChunkFindings(ClusterFacts facts) {
  Stream<Finding> all() {
    return Stream.of(unknown(), minority(), half(), down(), outdated(), crowded())
        .flatMap(Optional::stream);
  }

  private Optional<Finding> unknown() {
    int unknown = facts.summary().unknownChunks();
    if (unknown == 0) {
      return facts.summary().volumes() > 0
          ? Optional.empty()
          : Optional.of(
              Finding.outage(
                  "PolarCtrl knows no volume, and no ChunkServer reports one",
                  "unless the cluster is being created, " + facts.startOr(Finding.RESTORE)));
    }
    String options =
        facts.redundancy().incompleteVolumes().stream()
            .map(id -> " --incomplete " + id)
            .collect(Collectors.joining());
    String recover = "run `polarj ctl recover --yes" + options + "`";
    String problem = "PolarCtrl's store does not know " + unknown + " chunks";
    String remedy = options.isEmpty() ? recover : facts.startOr(recover);
    // The remains of another volume do not stop the database.
    return Optional.of(
        facts.summary().volumes() == 0
            ? Finding.outage(problem, remedy)
            : Finding.limited(problem, remedy));
  }

  private List<Group> groups(Predicate<Replicas> condition) {
    return facts.redundancy().groups().stream()
        .filter(group -> condition.test(group.replicas()))
        .toList();
  }

  private String count(List<Group> groups) {
    return "%d of %d chunks"
        .formatted(
            groups.stream().mapToInt(Group::chunks).sum(),
            facts.redundancy().groups().stream().mapToInt(Group::chunks).sum());
  }

  private Optional<Finding> minority() {
    List<Group> empty = groups(chunk -> chunk.healthy().isEmpty());
    if (!empty.isEmpty()) {
      return Optional.of(
          Finding.outage(count(empty) + " have no working copy", facts.startOr(Finding.RESTORE)));
    }
    List<Group> groups = groups(chunk -> chunk.healthy().size() * 2 < chunk.voters().size());
    return groups.stream()
        .findFirst()
        .map(first ->
            Finding.outage(
                count(groups) + " have fewer than half of their copies",
                facts.startOr(nextStepOfLoss(first))));
  }

  private static String nextStepOfLoss(Group group) {
    Replicas chunk = group.replicas();
    return chunk.voters().stream()
        .filter(node -> !chunk.healthy().contains(node) && !chunk.lost().contains(node))
        .findFirst()
        .map(
            node -> "run `polarj ctl lost %d`, and later accept the loss of writes".formatted(node))
        .orElse(
            "run `polarj ctl accept-loss %s --yes-lose-data`, which can lose acknowledged writes"
                .formatted(group.firstChunk()));
  }

  private Optional<Finding> half() {
    List<Group> groups =
        groups(chunk ->
            !chunk.healthy().isEmpty() && chunk.healthy().size() * 2 == chunk.voters().size());
    return groups.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Finding.outage(
                count(groups) + " have only half of their copies",
                facts.startOr("run `polarj ctl merge-survivors`, which loses no write")));
  }

  private Optional<Finding> down() {
    return facts.servers().stream()
        .filter(server -> server.replicas() > 0 && !StorageAdmin.reports(server))
        .findFirst()
        .map(server ->
            Finding.degraded(
                "chunkserver %d of %s is down".formatted(server.node(), server.failureDomain()),
                repair()));
  }

  private Optional<Finding> outdated() {
    ClusterView summary = facts.summary();
    int unhealthy = summary.chunks() - summary.healthy();
    return unhealthy == 0
        ? Optional.empty()
        : Optional.of(
            Finding.degraded(
                "%d of %d chunks lack a current copy".formatted(unhealthy, summary.chunks()),
                repair()));
  }

  private String repair() {
    Optional<NodeView> returned =
        facts.servers().stream()
            .filter(server -> server.admin().equals(NodeAdmin.LOST_BY_ORDER.name()))
            .filter(StorageAdmin::responds)
            .findFirst();
    if (returned.isPresent() && facts.summary().stuck() > 0) {
      return "run `polarj ctl recommission %d`".formatted(returned.get().node());
    }
    String steps = facts.restoreStorage("start or replace");
    if (!steps.isEmpty()) {
      return steps + ", and " + Finding.AWAIT_REPAIR;
    }
    return facts.summary().stuck() > 0
        ? "see why the repair is blocked with `polarj ctl summary`"
        : Finding.AWAIT_REPAIR;
  }

  /**
   * Repairs use any host while others are down, and may leave too many copies in one place. A chunk
   * with an even number of copies that survives any zone keeps half of them without one more host.
   */
  private Optional<Finding> crowded() {
    List<Group> groups = groups(chunk -> crowdedDomain(chunk).isPresent());
    return groups.stream()
        .findFirst()
        .map(first ->
            Finding.degraded(
                "%s have too many copies in one place, such as chunk %s in %s"
                    .formatted(
                        count(groups),
                        first.firstChunk(),
                        crowdedDomain(first.replicas()).orElseThrow()),
                "have a storage host with free space elsewhere, and run `polarj host wait`;"
                    + " with ctrl.rebalance off, use `polarj ctl move`"));
  }

  private Optional<String> crowdedDomain(Replicas chunk) {
    List<FailureDomain> places =
        chunk.voters().stream()
            .flatMap(node -> facts.server(node).stream())
            .map(server -> FailureDomain.of(server.failureDomain()))
            .toList();
    List<Host> hosts = facts.hosts().running(Host.Role.STORAGE);
    int spare = (chunk.wanted() - 1) / 2;
    if (spare == 0 || hosts.size() < chunk.wanted() || chunk.voters().size() < chunk.wanted()) {
      return Optional.empty();
    }
    Map<String, Integer> zones = new TreeMap<>();
    hosts.forEach(host -> zones.merge(host.zone(), 1, Integer::sum));
    boolean zonesSuffice =
        zones.values().stream().mapToInt(count -> Math.min(count, spare)).sum() >= chunk.wanted();
    return repeated(places.stream().map(place -> "host " + place.host()).toList(), 1)
        .or(() ->
            repeated(places.stream().map(place -> "zone " + place.zone()).toList(), spare)
                .filter(_ -> zonesSuffice));
  }

  private static Optional<String> repeated(List<String> domains, int allowed) {
    return domains.stream()
        .filter(domain -> Collections.frequency(domains, domain) > allowed)
        .findFirst();
  }
}
