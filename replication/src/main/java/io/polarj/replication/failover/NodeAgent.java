package io.polarj.replication.failover;

import io.polarj.platform.Invariant;
import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.Link;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.Network;
import io.polarj.polarctrl.topology.Appointment;
import io.polarj.polarctrl.topology.Member;
import io.polarj.polarctrl.topology.MemberState;
import io.polarj.polarctrl.topology.Topology;
import io.polarj.polarctrl.topology.TopologyMessage;
import io.polarj.polarctrl.topology.TopologyMessage.MemberHeartbeat;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import io.polarj.replication.ReplicationSettings;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The failover agent, which decides a database node's role. A sans-I/O state machine, confined to
 * the node's loop. PolarCtrl appoints the primary of each term, and {@link NodeHost} does the I/O.
 *
 * <p>States and transitions. A following node has no {@link Tenure} and reports itself as JOINING
 * or REPLICA.
 *
 * <pre>
 * From       To         When
 * following  PROMOTING  this node is appointed in a newer term
 * PROMOTING  PRIMARY    the volume is fenced, recovery has finished and the predecessor's
 *                       lease has expired, or the predecessor is known to have stopped
 * PROMOTING  DEMOTING   a step has failed, or the lease was revoked while it ran
 * PRIMARY    DEMOTING   a newer term or volume epoch is seen, a probe is fenced, a switchover
 *                       is requested or the node resigns
 * DEMOTING   following  the host has stopped writing
 * </pre>
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>The lease runs from the <em>start</em> of a round trip that found this node's epoch
 *       current: a heartbeat to PolarCtrl or a write to the volume. Either is enough, so an outage
 *       of PolarCtrl does not affect the primary.
 *   <li>Such a round trip started before a successor finished fencing. The successor then waits
 *       longer than one lease, so at most one node serves as the primary (H1).
 *   <li>An expired lease suspends service but does not end the tenure. A revoked lease is final.
 *   <li>The lease is revoked before a heartbeat reports the end of a tenure, because that report
 *       lets the successor skip its wait.
 *   <li>The term never decreases, and a node is promoted at most once per term.
 * </ul>
 */
public final class NodeAgent {
  private static final Logger LOG = LoggerFactory.getLogger(NodeAgent.class);

  /** The interval of probes while PolarCtrl renews the lease; they detect a loss of storage. */
  private static final int PROBE_TICKS = 20;

  /** How long a node declines appointments after a failure, so that other nodes get a turn. */
  private static final int BACKOFF_TICKS = 10;

  /** A longer promotion is reported as stalled, so that another node gets a turn. */
  private static final long FIRST_PROMOTION_LIMIT_TICKS = 600;

  /**
   * A node's part in elections.
   *
   * @param timeoutMillis how long the primary must be unresponsive before this node may replace it;
   *     0 for never
   */
  public record Candidacy(String volume, Member self, boolean promotable, long timeoutMillis) {}

  /** One attempt to be the primary. */
  private static final class Tenure {
    final long term;
    final PrimaryLease lease;
    final long startTick;
    MemberState state = MemberState.PROMOTING;
    long epoch;
    boolean probing;
    long probeTick;

    Tenure(long term, PrimaryLease lease, long startTick) {
      this.term = term;
      this.lease = lease;
      this.startTick = startTick;
    }

    void transitionTo(MemberState next) {
      boolean legal =
          switch (next) {
            case PRIMARY -> state == MemberState.PROMOTING;
            case DEMOTING -> state != MemberState.DEMOTING;
            default -> false;
          };
      Invariant.check(legal, "H1", "illegal transition from " + state + " to " + next);
      state = next;
    }
  }

  private final EventLoop loop;
  private final Link polarCtrl;
  private final Candidacy candidacy;
  private final ReplicationSettings settings;
  private final NodeHost host;
  private final FailoverTimeout timeout;
  private volatile Member self;
  private volatile long viewNanos;
  private volatile TopologyView view;
  private Tenure tenure;
  private long term;
  private long servedEpoch;
  private long heardAtNanos;
  private long tick;
  private long promotableFromTick;
  private long promotionLimitTicks = FIRST_PROMOTION_LIMIT_TICKS;
  private boolean stopped;

  public NodeAgent(
      EventLoop loop,
      Network network,
      Address polarCtrl,
      Candidacy candidacy,
      ReplicationSettings settings,
      NodeHost host) {
    this.loop = loop;
    this.candidacy = candidacy;
    this.settings = settings;
    this.host = host;
    this.self = candidacy.self();
    this.timeout =
        new FailoverTimeout(
            Math.ceilDiv(candidacy.timeoutMillis() * 1_000_000, TopologyMessage.TICK_NANOS));
    this.polarCtrl = network.connect(polarCtrl, (_, message) -> received(message));
  }

  public void start() {
    tick();
  }

  public void stop() {
    stopped = true;
    if (tenure != null) {
      tenure.lease.revoke();
    }
  }

  /** This node with its current client address. Thread-safe. */
  public Member self() {
    return self;
  }

  /** The nodes on this node's host, as far as they are known. Thread-safe. */
  public List<Member> hostMembers() {
    TopologyView known = view;
    String address = self().replicationAddress().host();
    return known == null
        ? List.of()
        : known.topology().members().stream()
            .filter(member -> member.replicationAddress().host().equals(address))
            .toList();
  }

  /** Whether PolarCtrl has answered within that time. Thread-safe. */
  public boolean heardPolarCtrlWithin(long nanos) {
    return view != null && now() - viewNanos < nanos;
  }

  /** Ends the term of the given lease, unless it has ended. PolarCtrl then holds an election. */
  public void resign(PrimaryLease lease, boolean drain, String reason) {
    if (tenure != null && tenure.lease == lease) {
      stepDown(drain, reason);
    }
  }

  private void tick() {
    if (stopped) {
      return;
    }
    tick++;
    timeout.tick();
    loop.schedule(TopologyMessage.TICK_NANOS, this::tick);
    heartbeat();
    if (tenure != null && tenure.state != MemberState.PROMOTING) {
      probeIfDue(tenure);
    }
  }

  private void heartbeat() {
    NodeHost.Progress progress = host.progress();
    boolean primaryReachable =
        progress.heardAtNanos() != 0 && progress.heardAtNanos() != heardAtNanos;
    heardAtNanos = progress.heardAtNanos();
    if (primaryReachable) {
      timeout.primaryHeard();
    }
    MemberState following = progress.serving() ? MemberState.REPLICA : MemberState.JOINING;
    polarCtrl.send(
        new MemberHeartbeat(
            candidacy.volume(),
            self,
            now(),
            tenure == null ? following : tenure.state,
            term,
            servedEpoch,
            progress.appliedLsn(),
            candidacy.promotable() && tick >= promotableFromTick,
            timeout.ticks(),
            primaryReachable,
            tenure != null && (promotionOverdue() || probeOverdue())));
  }

  private boolean promotionOverdue() {
    return tenure.state == MemberState.PROMOTING && tick - tenure.startTick > promotionLimitTicks;
  }

  private boolean probeOverdue() {
    return tenure.probing && tick - tenure.probeTick > 1;
  }

  private void received(Message message) {
    if (stopped || !(message instanceof TopologyView next) || !next.supersedes(view)) {
      return;
    }
    TopologyView previous = view;
    viewNanos = now();
    view = next;
    timeout.polarCtrlHeard();
    if (next.topology().appointment().term() != term) {
      timeout.primaryChanged();
    }
    if (tenure != null) {
      checkTenure();
    }
    Topology topology = view.topology();
    Appointment appointment = topology.appointment();
    if (appointment.term() < term) {
      return; // PolarCtrl has lost its database and is relearning the topology.
    }
    self =
        topology
            .member(self.name())
            .filter(member -> member.incarnation() == self.incarnation())
            .orElse(self);
    if (!appointment.names(self)) {
      term = appointment.term();
    } else if (appointment.term() > term && tenure == null) {
      term = appointment.term();
      promote(view);
    }
    if (previous == null
        || !appointment.equals(previous.topology().appointment())
        || !view.servingPrimary().equals(previous.servingPrimary())) {
      topology.primary().ifPresent(host::follow);
    }
  }

  private void checkTenure() {
    Appointment appointment = view.topology().appointment();
    if (appointment.term() > tenure.term) {
      stepDown(false, appointment.node() + " was appointed");
    } else if (tenure.epoch != 0 && view.volumeEpoch() > tenure.epoch) {
      stepDown(false, "another writer has taken the volume");
    } else if (tenure.epoch != 0 && view.volumeEpoch() == tenure.epoch) {
      tenure.lease.extendTo(view.echoNanos() + settings.primaryLeaseNanos());
      if (view.handOver() && tenure.state == MemberState.PRIMARY) {
        stepDown(true, "a switchover was requested");
      }
    }
  }

  private void promote(TopologyView appointed) {
    LOG.info("{} is appointed primary in term {}", self.name(), term);
    tenure = new Tenure(term, new PrimaryLease(loop.clock()), tick);
    continuePromotion(
        host.fence(appointed.topology().appointment().afterEpoch()),
        epoch -> fenced(epoch, appointed));
  }

  private void fenced(long epoch, TopologyView appointed) {
    tenure.epoch = epoch;
    heartbeat();
    CompletableFuture<Void> predecessorGone = new CompletableFuture<>();
    long waitNanos = view.stoppedEpoch() == epoch - 1 ? 0 : settings.takeoverNanos();
    LOG.info("{} has fenced the volume with epoch {}", self.name(), epoch);
    loop.schedule(waitNanos, () -> predecessorGone.complete(null));
    continuePromotion(
        host.recover(tenure.lease).thenCompose(_ -> predecessorGone),
        _ -> serve(appointed.topology()));
  }

  /** A node learns of a primary only after it is stored as a member, so no holder is missed. */
  private void serve(Topology appointed) {
    tenure.transitionTo(MemberState.PRIMARY);
    tenure.probeTick = tick;
    servedEpoch = tenure.epoch;
    host.serve(
        appointed.members().stream()
            .filter(Member::mayBeAlive)
            .map(Member::name)
            .collect(Collectors.toSet()));
    LOG.info("{} serves as the primary", self.name());
    heartbeat();
  }

  private <T> void continuePromotion(CompletableFuture<T> step, Consumer<T> next) {
    whenDone(
        step,
        (result, error) -> {
          if (error != null) {
            LOG.warn("the promotion of {} failed: {}", self.name(), error.getMessage());
            promotableFromTick = tick + BACKOFF_TICKS;
            tenure.lease.revoke();
          }
          if (tenure.lease.revoked()) {
            demote(false);
          } else {
            next.accept(result);
          }
        });
  }

  private void probeIfDue(Tenure probed) {
    boolean expiring = probed.lease.remainingNanos() < settings.primaryLeaseNanos() * 2 / 3;
    if (probed.probing
        || probed.lease.revoked()
        || !(expiring || tick - probed.probeTick >= PROBE_TICKS)) {
      return;
    }
    probed.probing = true;
    probed.probeTick = tick;
    long startNanos = now();
    whenDone(
        host.probe(),
        (current, error) -> {
          probed.probing = false;
          if (error != null) {
            LOG.debug("the lease probe of {} failed", self.name(), error);
          } else if (current) {
            probed.lease.extendTo(startNanos + settings.primaryLeaseNanos());
          } else {
            resign(probed.lease, false, "storage has fenced its writes");
          }
        });
  }

  /** A promotion in progress notices the revoked lease when its current step ends. */
  private void stepDown(boolean drain, String reason) {
    if (!drain || tenure.state == MemberState.PROMOTING) {
      tenure.lease.revoke();
    }
    if (tenure.state == MemberState.PRIMARY) {
      (drain ? LOG.atInfo() : LOG.atWarn()).log("node {} steps down: {}", self.name(), reason);
      demote(drain);
    }
  }

  private void demote(boolean drain) {
    if (promotionOverdue()) {
      promotionLimitTicks *= 2; // A recovery that is only slow must be able to finish on some node.
    }
    tenure.transitionTo(MemberState.DEMOTING);
    whenDone(
        host.stepDown(drain),
        (_, error) -> {
          if (error != null) {
            LOG.warn("{} did not step down cleanly", self.name(), error);
          }
          // The next heartbeat lets the successor skip its wait, so the lease must end first.
          tenure.lease.revoke();
          tenure = null;
          heartbeat();
        });
  }

  private <T> void whenDone(CompletableFuture<T> step, BiConsumer<T, Throwable> next) {
    var _ =
        step.whenComplete((result, error) ->
            loop.execute(() -> {
              if (!stopped) {
                next.accept(result, error);
              }
            }));
  }

  private long now() {
    return loop.clock().nanoTime();
  }
}
