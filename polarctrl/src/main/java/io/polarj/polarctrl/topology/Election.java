package io.polarj.polarctrl.topology;

import io.polarj.platform.net.Address;
import io.polarj.polarctrl.topology.TopologyMessage.MemberHeartbeat;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyCommand;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains one volume's topology and appoints its primary. Every change is durable before a view
 * shows it. A wrong decision costs availability only: fencing epochs keep writers apart.
 */
final class Election {
  private static final Logger LOG = LoggerFactory.getLogger(Election.class);

  private final Coordinator.Storage storage;
  private final FailureDetector detector = new FailureDetector();
  private Topology topology;
  private long stoppedEpoch;

  /** The target of the switchover in progress, or empty. */
  private String successor = "";

  Election(Topology topology, Coordinator.Storage storage) {
    this.topology = topology;
    this.storage = storage;
  }

  TopologyView view(long echoNanos, long version) {
    Map<String, MemberState> states = new TreeMap<>();
    detector.live().forEach(beat -> states.put(beat.member().name(), beat.state()));
    // If only its link to PolarCtrl has failed, the primary stays in office and must get clients.
    if (detector.replicasHearPrimaryOf(topology.appointment().term())) {
      topology
          .primary()
          .ifPresent(member -> states.putIfAbsent(member.name(), MemberState.PRIMARY));
    }
    return new TopologyView(
        echoNanos, version, topology, volumeEpoch(), stoppedEpoch, !successor.isEmpty(), states);
  }

  void tick() {
    detector.tick();
    commit(topology);
  }

  /** Returns false if the heartbeat is outdated. */
  boolean heartbeat(MemberHeartbeat beat) {
    if (!detector.record(beat)) {
      return false;
    }
    Member member = registered(beat.member());
    Topology next = topology.with(member);
    Appointment appointment = topology.appointment();
    if (beat.state().follower()) {
      stoppedEpoch = Math.max(stoppedEpoch, beat.servedEpoch());
    }
    if (appointment.names(member) || beat.heardPrimary()) {
      detector.primaryHeard();
    }
    if (beat.term() > appointment.term()
        && beat.state() == MemberState.PRIMARY
        && beat.servedEpoch() == volumeEpoch()) {
      // PolarCtrl's database was rebuilt or restored; the running primary stays in office.
      next = next.appointing(member, beat.term(), beat.servedEpoch() - 1);
      detector.primaryHeard();
    } else if (appointment.names(member)) {
      detector.primaryStalled(beat.stalled() && storage.available(topology.volume()));
      if (beat.state().follower() && beat.term() >= appointment.term()) {
        next = next.vacated();
      }
    }
    commit(next);
    return true;
  }

  private Member registered(Member reported) {
    Member known = topology.member(reported.name()).orElse(null);
    if (known == null || known.phase() == Member.Phase.REQUESTED) {
      return reported;
    }
    if (known.incarnation() == reported.incarnation()) {
      return known;
    }
    Member restarted =
        reported.at(new Address(reported.sqlAddress().host(), known.sqlAddress().port()));
    return known.phase() == Member.Phase.REMOVING ? restarted.in(known.phase()) : restarted;
  }

  /** Holds an election if one is due, and stores the result together with the proposed change. */
  private void commit(Topology proposed) {
    boolean occupied = proposed.primary().filter(Member::mayBeAlive).isPresent();
    Topology next = elect(occupied ? proposed : proposed.vacated());
    if (next.equals(topology)) {
      return;
    }
    storage.save(next);
    Appointment appointment = next.appointment();
    if (appointment.term() != topology.appointment().term()) {
      if (occupied) {
        LOG.warn(
            "the primary, node {}, does not respond and is being replaced",
            topology.appointment().node());
      }
      LOG.info("term {}: node {} is appointed primary", appointment.term(), appointment.node());
      successor = "";
      detector.primaryHeard();
      detector.primaryStalled(false);
    }
    topology = next;
  }

  private Topology elect(Topology current) {
    Appointment appointment = current.appointment();
    // A node that knows a later term proves the stored vacancy outdated.
    long term =
        detector.live().mapToLong(MemberHeartbeat::term).reduce(appointment.term(), Math::max);
    boolean vacant = appointment.vacant() && term == appointment.term();
    return candidates(current)
        .filter(beat -> vacant || detector.primaryFailedFor(beat))
        .max(preference())
        .filter(_ -> !heldByOutsider(current))
        .flatMap(beat -> current.member(beat.member().name()))
        .map(winner -> current.appointing(winner, term + 1, volumeEpoch()))
        .orElse(current);
  }

  private Stream<MemberHeartbeat> candidates(Topology current) {
    return detector
        .live()
        .filter(beat -> beat.promotable() && beat.state().follower())
        .filter(beat -> !current.appointment().names(beat.member()))
        .filter(beat -> isRunning(current, beat.member().name()));
  }

  private static boolean isRunning(Topology current, String name) {
    return current
        .member(name)
        .filter(member -> member.phase() == Member.Phase.RUNNING)
        .isPresent();
  }

  /** Any node can win without losing a commit; the most advanced one recovers fastest. */
  private Comparator<MemberHeartbeat> preference() {
    return Comparator.comparing((MemberHeartbeat beat) -> beat.member().name().equals(successor))
        .thenComparingLong(MemberHeartbeat::appliedLsn);
  }

  /** An operator who mounts the volume read-write keeps it until the mount ends. */
  private boolean heldByOutsider(Topology current) {
    String writer = storage.liveWriter(current.volume());
    return !writer.isEmpty()
        && !writer.equals(current.appointment().node())
        && current.member(writer).isEmpty();
  }

  private long volumeEpoch() {
    return storage.epoch(topology.volume());
  }

  /** Returns the reason for refusing the command, or an empty string. */
  String execute(TopologyCommand command) {
    String node = command.node();
    return switch (command.action()) {
      case SWITCHOVER -> switchOver(node, command.guard());
      case ADD -> add(node);
      case REMOVE -> remove(node);
      case RESET -> reset(command.guard());
      case FORGET -> {
        topology.member(node).ifPresent(detector::exited);
        commit(topology.without(node));
        yield "";
      }
      case EXITED -> {
        topology
            .member(node)
            .filter(member -> member.pid() == command.guard())
            .ifPresent(this::exited);
        yield "";
      }
    };
  }

  private void exited(Member member) {
    stoppedEpoch = Math.max(stoppedEpoch, detector.exited(member));
    if (member.phase() == Member.Phase.RUNNING) {
      commit(topology.with(member.in(Member.Phase.EXITED)));
    }
  }

  private String reset(long term) {
    if (term != topology.appointment().term()) {
      return "database nodes of this cluster are already running; stop them first";
    }
    topology.members().forEach(detector::exited);
    stoppedEpoch = volumeEpoch();
    commit(new Topology(topology.volume(), topology.appointment(), List.of()));
    return "";
  }

  private String switchOver(String target, long term) {
    if (!target.isEmpty() && topology.member(target).isEmpty()) {
      return unknown(target);
    }
    if (term != topology.appointment().term()
        || topology.appointment().vacant()
        || !successor.isEmpty()) {
      return "the primary is already changing; check `polarj status` and retry";
    }
    if (target.equals(topology.appointment().node())) {
      return target + " is already the primary";
    }
    successor =
        candidates(topology)
            .filter(beat -> beat.state() == MemberState.REPLICA)
            .filter(beat -> target.isEmpty() || target.equals(beat.member().name()))
            .max(preference())
            .map(beat -> beat.member().name())
            .orElse("");
    if (!successor.isEmpty()) {
      return "";
    }
    return target.isEmpty()
        ? "no replica is ready to take over; add one with `polarj reader add`"
        : target + " is not ready to take over; check `polarj status`";
  }

  private String add(String name) {
    if (topology.member(name).isPresent()) {
      return "a node named " + name + " already exists; retry";
    }
    if (topology.members().size() >= Topology.MAX_MEMBERS) {
      return "a cluster has at most " + (Topology.MAX_MEMBERS - 1) + " replicas";
    }
    commit(topology.with(Member.requested(name)));
    return "";
  }

  private String remove(String name) {
    Optional<Member> member = topology.member(name);
    if (member.isEmpty()) {
      return unknown(name);
    }
    if (name.equals(topology.appointment().node()) || name.equals(successor)) {
      return "node " + name + " is the primary; run `polarj switchover` before removing it";
    }
    commit(topology.with(member.get().in(Member.Phase.REMOVING)));
    return "";
  }

  private String unknown(String name) {
    return "there is no node named '"
        + name
        + "'; the nodes are "
        + topology.members().stream().map(Member::name).collect(Collectors.joining(", "));
  }
}
