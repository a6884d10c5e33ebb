package io.polarj.polarctrl.topology;

import io.polarj.platform.net.Message;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The messages of the election. Any of them may be lost, duplicated or reordered. */
public sealed interface TopologyMessage extends Message {
  /** The interval of heartbeats and of PolarCtrl's ticks. Timeouts count these intervals. */
  long TICK_NANOS = 100_000_000L;

  /**
   * A node's periodic report, answered by a {@link TopologyView}.
   *
   * @param sentNanos the sender's clock, which orders its heartbeats
   * @param term the newest term that the node has acted on
   * @param servedEpoch the newest epoch in which the node has served as the primary, or 0
   * @param promotable whether the node accepts an appointment
   * @param timeoutTicks the silence after which this node may replace the primary; 0 for never
   * @param heardPrimary whether the primary has reached this node since the previous heartbeat
   * @param stalled whether this primary's writes to the volume are hanging, or its promotion is
   */
  record MemberHeartbeat(
      String volume,
      Member member,
      long sentNanos,
      MemberState state,
      long term,
      long servedEpoch,
      long appliedLsn,
      boolean promotable,
      int timeoutTicks,
      boolean heardPrimary,
      boolean stalled)
      implements TopologyMessage {}

  /** Subscribes an observer to views for a few seconds. */
  record WatchTopology(String volume, long clientId, long sentNanos) implements TopologyMessage {}

  /**
   * The current state of an election, sent as a reply and whenever it changes.
   *
   * @param echoNanos {@code sentNanos} of the receiver's newest message; the view is more recent
   * @param version orders views with the same {@code echoNanos}
   * @param volumeEpoch the newest fencing epoch that PolarCtrl has issued
   * @param stoppedEpoch no primary of this or an earlier epoch serves any more
   * @param handOver whether the primary must drain its clients and resign
   * @param states of the members that are sending heartbeats
   */
  record TopologyView(
      long echoNanos,
      long version,
      Topology topology,
      long volumeEpoch,
      long stoppedEpoch,
      boolean handOver,
      Map<String, MemberState> states)
      implements TopologyMessage {
    public TopologyView {
      states = Collections.unmodifiableMap(new TreeMap<>(states));
    }

    /** Whether this view replaces {@code previous}, which may be null. */
    public boolean supersedes(TopologyView previous) {
      return previous == null
          || echoNanos - previous.echoNanos > 0
          || (echoNanos == previous.echoNanos && version > previous.version);
    }

    public TopologyView with(Topology other) {
      return new TopologyView(
          echoNanos, version, other, volumeEpoch, stoppedEpoch, handOver, states);
    }

    /** The appointed member, once it serves clients. */
    public Optional<Member> servingPrimary() {
      return topology.primary().filter(member -> states.get(member.name()) == MemberState.PRIMARY);
    }

    /** Whether another node serves as the primary, or the post is vacant for lack of candidates. */
    public boolean settledWithout(String node) {
      return topology.appointment().vacant()
          || servingPrimary().filter(primary -> !primary.name().equals(node)).isPresent();
    }
  }

  /**
   * A request of an operator or of the supervisor, answered by a {@link CommandResult}.
   *
   * @param guard makes a delayed duplicate harmless; see {@link TopologyAction}
   */
  record TopologyCommand(
      String volume, long requestId, TopologyAction action, String node, long guard)
      implements TopologyMessage {}

  /** The outcome of a command; {@code refusal} is empty on success. */
  record CommandResult(long requestId, String refusal) implements TopologyMessage {}
}
