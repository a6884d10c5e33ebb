package io.polarj.polarctrl.topology;

import io.polarj.polarctrl.topology.TopologyMessage.MemberHeartbeat;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Tracks the heartbeats of a volume's nodes and decides whether the primary has failed.
 *
 * <p>Silence is counted in ticks and heartbeats, never in elapsed time. A primary has failed only
 * if both PolarCtrl and a candidate have been running for the whole timeout without any node
 * hearing from it. A stalled or overloaded machine slows those counts as much as it slows the
 * primary.
 */
final class FailureDetector {
  /** A node that misses this many ticks is reported as down and is not elected. */
  private static final int LIVE_TICKS = 20;

  /** A primary with hanging writes gets this many timeouts, because storage may be recovering. */
  private static final int STALL_FACTOR = 5;

  private static final class Entry {
    MemberHeartbeat beat;
    long heardTick;
    long beatsWithoutPrimary;
    long primaryReportedTick = -LIVE_TICKS;
    boolean exited;
  }

  private final Map<String, Entry> entries = new TreeMap<>();
  private long tick;
  private long primaryHeardTick;
  private long stalledBeats;

  void tick() {
    tick++;
  }

  /** Records a heartbeat. Returns false if it is outdated. */
  boolean record(MemberHeartbeat beat) {
    Entry entry = entries.computeIfAbsent(beat.member().name(), _ -> new Entry());
    if (entry.beat != null && outdated(beat, entry)) {
      return false;
    }
    if (entry.beat != null && entry.beat.term() != beat.term()) {
      entry.primaryReportedTick = -LIVE_TICKS; // Its reports were about an earlier primary.
    } else if (beat.heardPrimary()) {
      entry.primaryReportedTick = tick;
    }
    entry.beat = beat;
    entry.heardTick = tick;
    entry.exited = false;
    entry.beatsWithoutPrimary++;
    return true;
  }

  /** Incarnations come from the wall clock, so a lower one may follow a run that has ended. */
  private boolean outdated(MemberHeartbeat beat, Entry entry) {
    long known = entry.beat.member().incarnation();
    return beat.member().incarnation() == known
        ? entry.exited || beat.sentNanos() - entry.beat.sentNanos() < 0
        : beat.member().incarnation() < known && isLive(entry);
  }

  /** Ignores the member's current run from now on. Returns the last epoch it served in, or 0. */
  long exited(Member member) {
    Entry entry = entries.get(member.name());
    if (entry == null) {
      return 0;
    }
    entry.exited = true;
    return entry.beat.servedEpoch();
  }

  void primaryHeard() {
    primaryHeardTick = tick;
    entries.values().forEach(entry -> entry.beatsWithoutPrimary = 0);
  }

  /** Records whether the primary's writes hang although the volume is available. */
  void primaryStalled(boolean stalled) {
    stalledBeats = stalled ? stalledBeats + 1 : 0;
  }

  boolean primaryFailedFor(MemberHeartbeat candidate) {
    long timeout = candidate.timeoutTicks();
    long silence =
        Math.min(
            tick - primaryHeardTick, entries.get(candidate.member().name()).beatsWithoutPrimary);
    return timeout > 0 && (silence >= timeout || stalledBeats >= STALL_FACTOR * timeout);
  }

  /** Whether a serving replica has lately heard from the primary of this term. */
  boolean replicasHearPrimaryOf(long term) {
    return entries.values().stream()
        .filter(entry -> isLive(entry) && tick - entry.primaryReportedTick < LIVE_TICKS)
        .anyMatch(entry -> entry.beat.state() == MemberState.REPLICA && entry.beat.term() == term);
  }

  /** The newest heartbeat of every live node, by name. */
  Stream<MemberHeartbeat> live() {
    return entries.values().stream().filter(this::isLive).map(entry -> entry.beat);
  }

  private boolean isLive(Entry entry) {
    return !entry.exited && tick - entry.heardTick < LIVE_TICKS;
  }
}
