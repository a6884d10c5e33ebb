package io.polarj.storage.chunkserver;

import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.store.Disk;
import java.util.ArrayDeque;
import java.util.Iterator;

/**
 * Queues clients' writes and discards while the log or the memory for writes is full, on this node
 * or on a follower that the majority needs. They proceed in order as soon as a checkpoint has freed
 * space, and get BUSY only after a long wait. A minority is waited for only briefly, and then falls
 * behind.
 *
 * <p>The bytes in flight are bounded too, so that they fit into the space that followers reported.
 * One loop only.
 */
final class Backlog {
  /**
   * For so long a follower that the majority does not need may be short of log space, or keep this
   * node's log nearly full. That is enough for a checkpoint on a healthy disk.
   */
  static final long GRACE_NANOS = 150_000_000L;

  /** Below the time after which a PolarSwitch sends a request again. */
  private static final long MOST_WAIT_NANOS = 300_000_000L;

  private static final long MOST_WAITING_BYTES = 64L << 20;
  private static final int MOST_WAITING = 16_384;
  private static final int RECORD_BYTES = 8192;

  private final ChunkServerConfig config;
  private final Disk disk;
  private final Peers peers;
  private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
  private long waitingBytes;
  private long underWay;

  /**
   * @param length of what it writes, 0 for a discard
   * @param proceed there is room, or nobody to wait for any more
   */
  record Waiting(Group group, int length, long sinceNanos, Runnable proceed, Runnable tooLate) {}

  Backlog(ChunkServerConfig config, Disk disk, Peers peers) {
    this.config = config;
    this.disk = disk;
    this.peers = peers;
  }

  /** Whether a write must wait its turn. */
  boolean blocks(Group group, int length) {
    return !waiting.isEmpty() || !roomFor(group, length);
  }

  /** False when too much waits already. */
  boolean add(Waiting write) {
    if (waiting.size() == MOST_WAITING || waitingBytes + write.length > MOST_WAITING_BYTES) {
      return false;
    }
    waitingBytes += write.length;
    waiting.addLast(write);
    return true;
  }

  /** The log space that the oldest queued write needs, or 0. */
  long neededBytes() {
    return waiting.isEmpty() ? 0 : cost(waiting.getFirst().length);
  }

  /** A write goes into the group. */
  void began(int length) {
    underWay += cost(length);
  }

  /** The group has answered it. */
  void ended(int length) {
    underWay -= cost(length);
  }

  /** Lets on what has room now, the oldest first. Cheap when nothing waits. */
  void resume(long nowNanos) {
    if (waiting.isEmpty()) {
      return;
    }
    for (Iterator<Waiting> it = waiting.iterator(); it.hasNext(); ) {
      Waiting one = it.next();
      boolean late = nowNanos - one.sinceNanos >= MOST_WAIT_NANOS;
      boolean free = disk.failure() != null || !one.group.leads();
      if (!late && !free && !roomFor(one.group, one.length)) {
        if (!roomHere(one.length)) {
          return;
        }
        continue; // its followers have no space; another group may have other members
      }
      it.remove();
      waitingBytes -= one.length;
      if (late && !free) {
        one.tooLate.run();
      } else {
        one.proceed.run();
      }
    }
  }

  private boolean roomFor(Group group, int length) {
    if (!roomHere(length)) {
      return false;
    }
    long needed = underWay + cost(length);
    for (GroupMember member : group.replica().members().all()) {
      if (peers.logRoom(member.node()) < needed
          && peers.brieflyShortOfLog(member.node(), GRACE_NANOS)) {
        return false;
      }
    }
    return group.replica().hasQuorum(node -> peers.logRoom(node) >= needed);
  }

  private boolean roomHere(int length) {
    long cost = cost(length);
    return disk.dirtyBytes() <= config.mostDirtyBytes()
        && disk.logRoomBytes() >= cost
        && (underWay == 0 || underWay + cost <= disk.walBytes() / 8);
  }

  /** The log space that a write of this length needs. */
  static long cost(int length) {
    return (long) length + RECORD_BYTES;
  }
}
