package io.polarj.polarctrl.raft;

import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.RefusedException;
import io.polarj.polarctrl.view.StoreView;
import io.polarj.polarctrl.view.StoreView.State;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One instance's view of all instances, and the membership decisions that follow from it.
 *
 * @param self this instance's host
 * @param hosts the PolarCtrl hosts of the topology
 * @param statuses the reports of the instances that respond, including this one, by host
 * @param members the member IDs of the Raft configuration; empty if this instance knows none
 * @param reconfiguring whether that configuration is not yet in force on its own
 */
record StoreMembership(
    String self,
    Set<String> hosts,
    Map<String, PeerStatus> statuses,
    List<String> members,
    boolean reconfiguring) {
  /** A blank instance joins a group that names it as a founder, or that has a leader. */
  Optional<StoreGroup> groupToJoin() {
    String id = statuses.get(self).member();
    return statuses.values().stream()
        .flatMap(peer ->
            peer
                .group()
                .filter(it -> it.founders().contains(id) || peer.role() == PeerStatus.Role.LEADER)
                .stream())
        .findFirst();
  }

  /** A single absent instance could hold the only copy of an existing store. */
  boolean allBlank() {
    return statuses.keySet().containsAll(hosts)
        && statuses.values().stream().allMatch(PeerStatus::blank);
  }

  /** The first host by name creates the store of a cluster that has no external database. */
  boolean mustCreate() {
    return allBlank()
        && statuses.values().stream().noneMatch(PeerStatus::externalDatabase)
        && hosts.stream().allMatch(host -> self.compareTo(host) <= 0);
  }

  StoreGroup newGroup(boolean awaitsImport) {
    List<String> founders = statuses.values().stream().map(PeerStatus::member).toList();
    return new StoreGroup(MemberDirectory.newGroupId(), founders, awaitsImport);
  }

  /** The best member to transfer the leadership to. */
  Optional<PeerStatus> successor() {
    return members.stream()
        .filter(member -> running(member) && !MemberDirectory.hostOf(member).equals(self))
        .map(member -> statuses.get(MemberDirectory.hostOf(member)))
        .max(
            Comparator.comparing(PeerStatus::eligible).thenComparingLong(PeerStatus::appliedIndex));
  }

  /** A host whose member has been succeeded by one with a new directory. */
  Optional<String> hostToReplace() {
    return members.stream()
        .map(MemberDirectory::hostOf)
        .filter(host -> joined(host).filter(id -> !members.contains(id)).isPresent())
        .findFirst();
  }

  /** The configuration with the host's present instance, in place of any earlier one. */
  List<String> with(String host) {
    if (!hosts.contains(host)) {
      throw new RefusedException(
          CtrlStatus.NOT_FOUND,
          ("the topology of %s lists no host %s with the role polarctrl; distribute the changed"
                  + " file and restart the hosts one by one")
              .formatted(self, host));
    }
    String id =
        joined(host)
            .orElseThrow(() ->
                new RefusedException(
                    CtrlStatus.NOT_ENOUGH_NODES,
                    "PolarCtrl on %s is not ready (%s); start it and retry"
                        .formatted(host, describe(host).message())));
    return Stream.concat(othersThan(host).stream(), Stream.of(id)).sorted().toList();
  }

  /** The configuration without the host, provided that it can elect a leader. */
  List<String> without(String host) {
    List<String> rest = othersThan(host);
    if (rest.size() == members.size()) {
      throw new RefusedException(CtrlStatus.NOT_FOUND, host + " is not a member of the store");
    }
    if (!majorityRuns(rest)) {
      throw new RefusedException(
          CtrlStatus.NOT_ENOUGH_NODES,
          "without %s, no majority of the store's members would be running; start or add one first"
              .formatted(host));
    }
    return rest;
  }

  boolean majorityRuns(Collection<String> configuration) {
    return configuration.stream().filter(this::running).count() * 2 > configuration.size();
  }

  private List<String> othersThan(String host) {
    return members.stream().filter(member -> !MemberDirectory.hostOf(member).equals(host)).toList();
  }

  private boolean running(String member) {
    return joined(MemberDirectory.hostOf(member)).filter(member::equals).isPresent();
  }

  /** The ID of the host's instance, if that runs in the same group as this one. */
  private Optional<String> joined(String host) {
    return Optional.ofNullable(statuses.get(host))
        .filter(peer -> statuses.get(self).group().filter(peer::runsIn).isPresent())
        .map(PeerStatus::member);
  }

  List<StoreView.Instance> describe() {
    return Stream.concat(hosts.stream(), members.stream().map(MemberDirectory::hostOf))
        .distinct()
        .sorted()
        .map(this::describe)
        .toList();
  }

  private StoreView.Instance describe(String host) {
    PeerStatus peer = statuses.get(host);
    boolean listed = othersThan(host).size() < members.size();
    if (peer == null) {
      String message =
          hosts.contains(host)
              ? "it does not respond"
              : "it is not in the topology; run `polarj ctl store remove " + host + "`";
      return new StoreView.Instance(host, listed, State.UNREACHABLE, -1, message);
    }
    Optional<StoreGroup> ownGroup = statuses.get(self).group();
    State state = State.FAILED;
    String message = "";
    if (!peer.failure().isEmpty()) {
      message = peer.failure();
    } else if (peer.group().isEmpty()) {
      state = State.EMPTY;
      message = "it holds no copy of the store";
    } else if (peer.role() == PeerStatus.Role.STOPPED) {
      state = State.UNREACHABLE;
      message = "it is starting or stopping";
    } else if (ownGroup.isPresent() && !peer.runsIn(ownGroup.get())) {
      message = "its directory belongs to another store than that of " + self;
    } else if (reconfiguring && peer.role() != PeerStatus.Role.LEADER) {
      state = State.JOINING;
      message = "the members are being changed";
    } else if (members.isEmpty() || members.contains(peer.member())) {
      state = peer.role() == PeerStatus.Role.LEADER ? State.LEADER : State.FOLLOWER;
    } else {
      state = State.JOINING;
      message =
          listed
              ? "it is replacing its lost copy"
              : "it is not a member; run `polarj ctl store add " + host + "`";
    }
    return new StoreView.Instance(host, listed, state, peer.appliedIndex(), message);
  }
}
