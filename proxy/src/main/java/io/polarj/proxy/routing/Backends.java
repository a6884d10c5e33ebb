package io.polarj.proxy.routing;

import io.polarj.polarctrl.topology.Appointment;
import io.polarj.polarctrl.topology.Member;
import io.polarj.polarctrl.topology.MemberState;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import io.polarj.proxy.routing.Backend.Role;
import io.polarj.proxy.routing.Backend.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;

/** The nodes of the cluster as the proxy sees them, and the load balancer. Thread-safe. */
public final class Backends {
  /** An active PolarCtrl sends at least two views in this time. */
  static final long STALE_VIEW_NANOS = 600_000_000L;

  /**
   * A replica that has no lease for this long, although a primary serves, counts as lost. Its reads
   * would otherwise wait for failover.read.wait. After a failover, it attaches again much sooner.
   */
  static final long CUT_OFF_NANOS = 500_000_000L;

  private final long primaryWaitNanos;
  private final Set<String> reportReplicas;
  private final Locality locality;
  private final LongAdder primaryCommands = new LongAdder();
  private final LongAdder replicaCommands = new LongAdder();
  private final LongAdder reports = new LongAdder();
  private final LongAdder reportsElsewhere = new LongAdder();
  private Appointment appointment;
  private volatile long viewNanos;
  private volatile Backend primary;
  private volatile List<Backend> replicas = List.of();

  /** {@code reportReplicas} names the nodes that serve reports whenever they are replicas. */
  public Backends(Duration primaryWait, Set<String> reportReplicas, Locality locality) {
    this.locality = locality;
    primaryWaitNanos = primaryWait.toNanos();
    this.reportReplicas = Set.copyOf(reportReplicas);
  }

  boolean routesReports() {
    return !reportReplicas.isEmpty();
  }

  /** The limit on waiting for a primary. */
  long primaryWaitNanos() {
    return primaryWaitNanos;
  }

  /** Returns whether the primary or its state has changed. Only one thread may call this. */
  public boolean update(TopologyView view, long nowNanos) {
    Appointment next = view.topology().appointment();
    if (appointment != null && next.term() < appointment.term()) {
      return false; // PolarCtrl has lost its database and is relearning the topology.
    }
    viewNanos = nowNanos;
    boolean changed = !next.equals(appointment);
    if (changed) {
      if (primary != null) {
        primary.state = State.GONE;
      }
      appointment = next;
      primary = view.topology().primary().map(member -> backend(member, Role.PRIMARY)).orElse(null);
    }
    if (primary != null) {
      State state = view.servingPrimary().isPresent() ? State.SERVING : State.PAUSED;
      changed |= state != primary.state;
      primary.state = state;
    }
    updateReplicas(view, nowNanos);
    return changed;
  }

  private Backend backend(Member member, Role role) {
    return new Backend(member, role, locality.isRemote(member));
  }

  private void updateReplicas(TopologyView view, long nowNanos) {
    List<Backend> next = new ArrayList<>(replicas);
    for (Backend replica : next) {
      boolean cutOff =
          view.servingPrimary().isPresent()
              && view.states().get(replica.member().name()) == MemberState.JOINING;
      replica.state =
          replica.cutOffNanos(cutOff, nowNanos) > CUT_OFF_NANOS
              ? State.GONE
              : replicaState(view, replica.member());
    }
    next.removeIf(replica -> replica.state == State.GONE);
    for (Member member : view.topology().members()) {
      if (replicaState(view, member) == State.SERVING
          && next.stream().noneMatch(known -> known.member().name().equals(member.name()))) {
        boolean forReports = reportReplicas.contains(member.name());
        next.add(backend(member, forReports ? Role.REPORT_REPLICA : Role.REPLICA));
        next.getLast().state = State.SERVING;
      }
    }
    replicas = List.copyOf(next);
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

  /**
   * Null unless the primary takes new links. While PolarCtrl is silent, it cannot report the end of
   * a promotion. The appointed node is then tried anyway, and refuses links until it serves.
   */
  Backend primary(long nowNanos) {
    Backend current = primary;
    if (current == null) {
      return null;
    }
    boolean stale = nowNanos - viewNanos > STALE_VIEW_NANOS;
    return current.available(nowNanos) || (stale && !current.backsOff(nowNanos)) ? current : null;
  }

  /** Whether a read on that node saves a round trip between hosts, and would not queue there. */
  boolean isNearAndFree(Backend backend, long nowNanos) {
    return !backend.remote()
        && backend.reads.get() < locality.busyReads()
        && backend.available(nowNanos);
  }

  /**
   * The available replica of that role on this host unless it is busy, else the one with the least
   * load, or null. {@code turn} decides among equals.
   */
  Backend replica(Role role, List<Backend> excluded, long turn, long nowNanos) {
    List<Backend> current = replicas;
    Backend best = null;
    for (int i = 0; i < current.size(); i++) {
      Backend replica = current.get(Math.floorMod(turn + i, current.size()));
      boolean eligible =
          replica.role() == role && replica.available(nowNanos) && !excluded.contains(replica);
      if (eligible && isNearAndFree(replica, nowNanos)) {
        return replica;
      }
      if (eligible && (best == null || replica.load.get() < best.load.get())) {
        best = replica;
      }
    }
    return best;
  }

  void completed(Backend backend, boolean report) {
    (backend.primary() ? primaryCommands : replicaCommands).increment();
    if (report && routesReports()) {
      (backend.role() == Role.REPORT_REPLICA ? reports : reportsElsewhere).increment();
    }
  }

  public long primaryCommands() {
    return primaryCommands.sum();
  }

  public long replicaCommands() {
    return replicaCommands.sum();
  }

  /** The reports that have moved to a report replica. */
  public long reports() {
    return reports.sum();
  }

  /** The reports that no report replica could run. */
  public long reportsElsewhere() {
    return reportsElsewhere.sum();
  }
}
