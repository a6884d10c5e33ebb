package io.polarj.bench.storage;

import io.polarj.bench.storage.StageCluster.NodeTrace;
import io.polarj.bench.storage.StageTrace.Event;
import java.util.EnumMap;
import java.util.Map;

/**
 * The CPU time of the ChunkServers' loops for sequential requests, by stage. The time between two
 * events is charged to the later one, so housekeeping, wake-ups and polling are included. Kernel
 * work on other threads is not.
 */
final class StageCpu {
  private final Map<Event, Long> leader = new EnumMap<>(Event.class);
  private final Map<Event, Long> followers = new EnumMap<>(Event.class);
  private long requests;

  /** Adds the trace of one node, which may change roles within the trace. */
  void add(NodeTrace seen) {
    boolean leads = false;
    for (int at = 0; at < seen.events().length; at++) {
      Event event = seen.events()[at];
      leads =
          switch (event) {
            case REQUEST_IN, APPEND_OUT, ACK_IN, REPLY_OUT -> true;
            case APPEND_IN, ACK_OUT -> false;
            case LOG_WRITE, LOG_DURABLE -> leads; // both roles write a log
          };
      requests += event == Event.REQUEST_IN ? 1 : 0;
      if (at > 0) {
        (leads ? leader : followers).merge(event, seen.cpu()[at] - seen.cpu()[at - 1], Long::sum);
      }
    }
  }

  /** Microseconds per request. */
  double leader(Event event) {
    return micros(leader, event);
  }

  /** Microseconds per request, summed over all followers. */
  double followers(Event event) {
    return micros(followers, event);
  }

  private double micros(Map<Event, Long> used, Event event) {
    return requests == 0 ? 0 : used.getOrDefault(event, 0L) / 1e3 / requests;
  }

  void print(String what) {
    System.out.printf("%n%s bytes at depth 1: CPU us of the servers' loops per request%n%n", what);
    System.out.println("| from the event before until | leader | both followers |");
    System.out.println("|---|---|---|");
    double ofLeader = 0;
    double ofFollowers = 0;
    for (Event event : Event.values()) {
      if (leader(event) + followers(event) >= 0.5) {
        System.out.printf(
            "| %s | %.0f | %.0f |%n", describe(event), leader(event), followers(event));
      }
      ofLeader += leader(event);
      ofFollowers += followers(event);
    }
    System.out.printf("| all | %.0f | %.0f |%n", ofLeader, ofFollowers);
  }

  private static String describe(Event event) {
    return switch (event) {
      case REQUEST_IN -> "a request is read from its socket";
      case APPEND_OUT -> "the entry is sent to a follower";
      case APPEND_IN -> "the entry is read from its socket";
      case LOG_WRITE -> "the log's write begins";
      case LOG_DURABLE -> "the log is durable";
      case ACK_OUT -> "it is acknowledged";
      case ACK_IN -> "an acknowledgement is read";
      case REPLY_OUT -> "the client is answered";
    };
  }
}
