package io.polarj.polarctrl.state;

import io.polarj.polarctrl.protocol.InstanceRequest;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * Which hosts' supervisors are running. Silence counts only while another host is heard, so a
 * restart or a pause of PolarCtrl makes no host absent.
 */
@NullMarked
final class HostPresence {
  static final long SILENCE_NANOS = 5_000_000_000L;

  /** An uninterrupted series of heartbeats. */
  private record Heard(long firstNanos, long lastNanos, boolean runsNodes) {
    boolean live(long nowNanos) {
      return nowNanos - lastNanos <= SILENCE_NANOS;
    }
  }

  private final Map<String, Heard> hosts = new TreeMap<>();

  void heard(InstanceRequest.Heartbeat beat, long nowNanos) {
    Heard old = hosts.get(beat.host());
    hosts.put(
        beat.host(),
        new Heard(
            old != null && old.live(nowNanos) ? old.firstNanos : nowNanos,
            nowNanos,
            beat.runsNodes()));
  }

  List<String> live(long nowNanos) {
    return hosts.entrySet().stream()
        .filter(each -> each.getValue().live(nowNanos))
        .map(Map.Entry::getKey)
        .toList();
  }

  boolean runsNodes(String host) {
    Heard heard = hosts.get(host);
    return heard != null && heard.runsNodes;
  }

  /** Whether heartbeats have been arriving for that long, so that every running host is known. */
  boolean observedFor(long nanos, long nowNanos) {
    return hosts.values().stream()
        .anyMatch(it -> it.live(nowNanos) && it.lastNanos - it.firstNanos >= nanos);
  }

  boolean absentFor(String host, long nanos, long nowNanos) {
    Heard heard = hosts.get(host);
    return (heard == null || nowNanos - heard.lastNanos > nanos) && observedFor(nanos, nowNanos);
  }
}
