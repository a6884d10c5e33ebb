package io.polarj.storage.chunkserver;

import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.store.Disk;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Queues clients' writes and discards while the log or the memory for writes is full, on this node
 * or on a follower that the majority needs. They proceed in order as soon as a checkpoint has freed
 * space, and get BUSY only after a long wait. A minority is waited for only briefly, and then falls
 * behind.
 *
 * <p>The bytes in flight are bounded too, so that they fit into the space that followers reported.
 *
 * <p>A disk's log is first in, first out, so a commit waits for all writes in flight. While several
 * volumes write to a disk, each therefore gets lanes of its own with few bytes in flight, and the
 * heavier writers stop before the log or the memory is full. Confined to one event loop.
 */
final class Backlog {
  /**
   * How long a follower that the majority does not need may be short of log space, or keep this
   * node's log nearly full. That is enough for a checkpoint on a healthy disk.
   */
  static final long GRACE_NANOS = 150_000_000L;

  /** Shorter than PolarSwitch's retry timeout. */
  private static final long MAX_WAIT_NANOS = 300_000_000L;

  private static final long MAX_WAITING_BYTES = 64L << 20;
  private static final int MAX_WAITING = 16_384;
  private static final int RECORD_BYTES = 8192;

  /** Smaller writes have a separate lane, so that a volume's commits pass its own pages. */
  private static final int PAGE_BYTES = 16 << 10;

  private static final int MARGIN_FRACTION = 16;

  /** Requests that proceed in order. */
  static final class Lane {
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
    private long bytesInFlight;
  }

  private record LaneKey(long volume, boolean small) {}

  private final ChunkServerConfig config;
  private final Disk disk;
  private final Peers peers;
  private final DiskSharing sharing;
  private final Lane common = new Lane();
  private final Map<LaneKey, Lane> lanes = new LinkedHashMap<>();
  private final LaneWindow window = new LaneWindow();
  private int waitingCount;
  private long waitingBytes;
  private long inFlight;

  /**
   * A queued request.
   *
   * @param length the bytes to write; 0 for a discard
   * @param proceed runs when there is space, or when the disk has failed or leadership is lost
   */
  record Waiting(Group group, int length, long sinceNanos, Runnable proceed, Runnable tooLate) {}

  Backlog(ChunkServerConfig config, Disk disk, Peers peers, DiskSharing sharing) {
    this.config = config;
    this.disk = disk;
    this.peers = peers;
    this.sharing = sharing;
  }

  /** Whether a write must be queued. */
  boolean blocks(Group group, int length) {
    sharing.writes(group.chunk().volume(), 0);
    Lane lane = laneOf(group, length);
    return !lane.waiting.isEmpty()
        || !hasLocalSpace(lane, group, length)
        || !followersHaveSpace(lane, group, length);
  }

  private Lane laneOf(Group group, int length) {
    return sharing.contended(group)
        ? lanes.computeIfAbsent(
            new LaneKey(group.chunk().volume(), length < PAGE_BYTES), _ -> new Lane())
        : common;
  }

  /** Returns false if the queue is full. */
  boolean add(Waiting write) {
    if (waitingCount == MAX_WAITING || waitingBytes + write.length > MAX_WAITING_BYTES) {
      return false;
    }
    waitingCount++;
    waitingBytes += write.length;
    laneOf(write.group, write.length).waiting.addLast(write);
    return true;
  }

  /** The most log space that the oldest write of a lane needs, or 0. */
  long neededBytes() {
    long needed = neededBytes(common);
    for (Lane lane : lanes.values()) {
      needed = Math.max(needed, neededBytes(lane));
    }
    return needed;
  }

  private long neededBytes(Lane lane) {
    Waiting first = lane.waiting.peekFirst();
    return first == null ? 0 : cost(first.length) + margin(lane, first.group, disk.walBytes());
  }

  /** Records that a write has been proposed, and returns the lane for {@link #ended}. */
  Lane began(Group group, int length) {
    sharing.writes(group.chunk().volume(), length);
    inFlight += cost(length);
    Lane lane = laneOf(group, length);
    lane.bytesInFlight += length;
    return lane;
  }

  /** Records that a proposed write has completed. Returns whether others have waited for that. */
  boolean ended(Lane lane, int length) {
    inFlight -= cost(length);
    lane.bytesInFlight -= length;
    return lane != common && !lane.waiting.isEmpty();
  }

  /** Records how long a successful write took from its proposal on. */
  void committed(Lane lane, int length, long nanos) {
    if (lane != common) {
      window.committed(length, nanos, !lane.waiting.isEmpty());
    }
  }

  /** Runs the requests that fit now, the oldest of each lane first. Cheap if none is queued. */
  void resume(long nowNanos) {
    if (waitingCount == 0) {
      return;
    }
    resume(common, nowNanos);
    if (!lanes.isEmpty()) {
      lanes.values().removeIf(lane -> lane.waiting.isEmpty() && lane.bytesInFlight == 0);
      List.copyOf(lanes.values()).forEach(lane -> resume(lane, nowNanos));
    }
  }

  private void resume(Lane lane, long nowNanos) {
    for (Iterator<Waiting> it = lane.waiting.iterator(); it.hasNext(); ) {
      Waiting one = it.next();
      boolean late = nowNanos - one.sinceNanos >= MAX_WAIT_NANOS;
      boolean free = disk.failure() != null || !one.group.leads();
      if (!late && !free) {
        if (!hasLocalSpace(lane, one.group, one.length)) {
          return;
        }
        if (!followersHaveSpace(lane, one.group, one.length)) {
          continue; // another group may have other members
        }
      }
      it.remove();
      waitingCount--;
      waitingBytes -= one.length;
      if (late && !free) {
        one.tooLate.run();
      } else {
        one.proceed.run();
      }
    }
  }

  /** The part of a resource that the group must leave to volumes that write less. */
  private long margin(Lane lane, Group group, long capacityBytes) {
    return lane != common && sharing.heavy(group) ? capacityBytes / MARGIN_FRACTION : 0;
  }

  private boolean followersHaveSpace(Lane lane, Group group, int length) {
    long needed = inFlight + cost(length) + margin(lane, group, disk.walBytes());
    for (GroupMember member : group.replica().members().all()) {
      if (peers.logSpace(member.node()) < needed
          && peers.brieflyShortOfLog(member.node(), GRACE_NANOS)) {
        return false;
      }
    }
    return group.replica().hasQuorum(node -> peers.logSpace(node) >= needed);
  }

  private boolean hasLocalSpace(Lane lane, Group group, int length) {
    if (lane != common && lane.bytesInFlight > 0 && lane.bytesInFlight + length > window.bytes()) {
      return false;
    }
    long cost = cost(length);
    long maxDirtyBytes = config.maxDirtyBytes();
    long maxInFlight = disk.walBytes() / 8;
    return disk.dirtyBytes() <= maxDirtyBytes - margin(lane, group, maxDirtyBytes)
        && disk.logSpaceBytes() >= cost + margin(lane, group, disk.walBytes())
        && (inFlight == 0 || inFlight + cost <= maxInFlight - margin(lane, group, maxInFlight));
  }

  /** The log space that a write of this length needs. */
  static long cost(int length) {
    return (long) length + RECORD_BYTES;
  }
}
