package io.polarj.proxy.routing;

import io.polarj.polarctrl.topology.Appointment;
import io.polarj.polarctrl.topology.Member;
import io.polarj.polarctrl.topology.MemberState;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import io.polarj.proxy.routing.Backend.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The nodes of the cluster as the sessions of one event loop see them, and the load balancer. */
public final class Backends {
  private final List<Backend> replicas = new ArrayList<>();
  private final long primaryWaitNanos;
  private Appointment appointment;
  private Backend primary;
  private long primaryCommands;
  private long replicaCommands;

  public Backends(Duration primaryWait) {
    primaryWaitNanos = primaryWait.toNanos();
  }

  /** The limit on waiting for a primary. */
  long primaryWaitNanos() {
    return primaryWaitNanos;
  }

  public void update(TopologyView view) {
    Appointment next = view.topology().appointment();
    if (appointment != null && next.term() < appointment.term()) {
      return; // PolarCtrl has lost its database and is relearning the topology.
    }
    if (!next.equals(appointment)) {
      if (primary != null) {
        primary.state = State.GONE;
      }
      appointment = next;
      primary = view.topology().primary().map(member -> new Backend(member, true)).orElse(null);
    }
    if (primary != null) {
      primary.state = view.servingPrimary().isPresent() ? State.SERVING : State.PAUSED;
    }
    updateReplicas(view);
  }

  private void updateReplicas(TopologyView view) {
    for (Backend replica : replicas) {
      replica.state = replicaState(view, replica.member());
    }
    replicas.removeIf(replica -> replica.state == State.GONE);
    for (Member member : view.topology().members()) {
      if (replicaState(view, member) == State.SERVING
          && replicas.stream().noneMatch(known -> known.member().name().equals(member.name()))) {
        replicas.add(new Backend(member, false));
        replicas.getLast().state = State.SERVING;
      }
    }
  }

  private static State replicaState(TopologyView view, Member known) {
    Member member = view.topology().member(known.name()).orElse(null);
    MemberState state = view.states().get(known.name());
    if (member == null || state == null || member.incarnation() != known.incarnation()) {
      return State.GONE;
    }
    return state == MemberState.REPLICA && member.phase() == Member.Phase.RUNNING
        ? State.SERVING
        : State.PAUSED;
  }

  /** Null unless the primary takes new links. */
  Backend primary(long nowNanos) {
    return primary != null && primary.available(nowNanos) ? primary : null;
  }

  /** The available replica with the least load, or null. {@code turn} decides among equals. */
  Backend replica(long turn, long nowNanos) {
    Backend best = null;
    for (int i = 0; i < replicas.size(); i++) {
      Backend replica = replicas.get(Math.floorMod(turn + i, replicas.size()));
      if (replica.available(nowNanos) && (best == null || replica.load < best.load)) {
        best = replica;
      }
    }
    return best;
  }

  void completed(Backend backend) {
    if (backend.primary()) {
      primaryCommands++;
    } else {
      replicaCommands++;
    }
  }

  public long primaryCommands() {
    return primaryCommands;
  }

  public long replicaCommands() {
    return replicaCommands;
  }
}
