package io.polarj.server.role;

import io.polarj.polarctrl.client.PolarCtrlClient;
import io.polarj.polarctrl.protocol.ChunkRoute;
import io.polarj.polarctrl.protocol.NodeStatus;
import io.polarj.polarctrl.protocol.RouteReply;
import io.polarj.polarctrl.protocol.RouteRequest;
import io.polarj.polarctrl.protocol.StatusReply;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.storage.protocol.DiskState;
import io.polarj.storage.protocol.GroupMember;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/**
 * Asks PolarCtrl whether a ChunkServer's chunks can do without its disk. A chunk that keeps a
 * leader while this node is down has a majority elsewhere. A healthy disk alone proves nothing,
 * because it may itself be an empty replacement. Blocks its caller; not thread-safe.
 */
final class OtherCopies {
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(15);

  /** A ChunkServer whose last heartbeat is older no longer counts as a leader. */
  private static final Duration MAX_REPORT_AGE = Duration.ofMillis(1_500);

  /** The result of one check. */
  enum Verdict {
    MAJORITY,
    /** A leader or PolarCtrl is missing, as during a start. */
    UNKNOWN,
    /** Too many disks of a chunk have failed. */
    NO_MAJORITY
  }

  private final PolarCtrlClient polarCtrl;
  private final int node;
  private final long settleNanos;
  private OptionalLong ledSinceNanos = OptionalLong.empty();

  OtherCopies(PolarCtrlClient polarCtrl, int node, Duration electionTimeout) {
    this.polarCtrl = polarCtrl;
    this.node = node;
    // A leader that has just lost its majority needs this long to step down and report it.
    settleNanos = electionTimeout.multipliedBy(2).plus(MAX_REPORT_AGE).toNanos();
  }

  /** To be called repeatedly. Throws {@code StartException} if PolarCtrl does not answer. */
  Verdict check() {
    OptionalLong since = ledSinceNanos;
    ledSinceNanos = OptionalLong.empty();
    Verdict now = current();
    if (now != Verdict.MAJORITY) {
      return now;
    }
    ledSinceNanos = OptionalLong.of(since.orElse(System.nanoTime()));
    return System.nanoTime() - ledSinceNanos.getAsLong() >= settleNanos ? now : Verdict.UNKNOWN;
  }

  private Verdict current() {
    StatusReply status = Await.done("PolarCtrl", polarCtrl.status(), ANSWER_LIMIT);
    // A PolarCtrl that knows no volume may have lost its database.
    Verdict worst = status.volumes().isEmpty() ? Verdict.UNKNOWN : Verdict.MAJORITY;
    Map<Integer, NodeStatus> nodes =
        status.nodes().stream().collect(Collectors.toMap(NodeStatus::node, each -> each));
    for (VolumeInfo volume : status.volumes()) {
      for (int first = 0; first < volume.chunks(); first += RouteRequest.MAX_COUNT) {
        RouteReply reply =
            Await.done(
                "PolarCtrl",
                polarCtrl.routes(volume.id(), first, RouteRequest.MAX_COUNT),
                ANSWER_LIMIT);
        for (ChunkRoute route : reply.routes()) {
          worst = Collections.max(List.of(worst, verdict(node, route, nodes)));
        }
      }
    }
    return worst;
  }

  static Verdict verdict(int node, ChunkRoute route, Map<Integer, NodeStatus> nodes) {
    List<Integer> members = route.members().stream().map(GroupMember::node).toList();
    if (!members.contains(node)) {
      return Verdict.MAJORITY;
    }
    List<NodeStatus> others =
        members.stream()
            .filter(member -> member != node)
            .map(nodes::get)
            .filter(other -> other != null && other.disk() != DiskState.FAILED)
            .toList();
    if (others.size() * 2 <= members.size()) {
      return Verdict.NO_MAJORITY;
    }
    return others.stream()
            .anyMatch(other ->
                other.node() == route.leader()
                    && other.ageMillis() >= 0
                    && other.ageMillis() <= MAX_REPORT_AGE.toMillis())
        ? Verdict.MAJORITY
        : Verdict.UNKNOWN;
  }
}
