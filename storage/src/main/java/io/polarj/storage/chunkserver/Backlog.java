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
 * Confined to one event loop.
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

  private final ChunkServerConfig config;
  private final Disk disk;
  private final Peers peers;
  private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
  private long waitingBytes;
  private long inFlight;

  /**
   * A queued request.
   *
   * @param length the bytes to write; 0 for a discard
   * @param proceed runs when there is space, or when the disk has failed or leadership is lost
   */
  record Waiting(Group group, int length, long sinceNanos, Runnable proceed, Runnable tooLate) {}

  Backlog(ChunkServerConfig config, Disk disk, Peers peers) {
    this.config = config;
    this.disk = disk;
    this.peers = peers;
  }

  /** Whether a write must be queued. */
  boolean blocks(Group group, int length) {
    return !waiting.isEmpty() || !hasSpace(group, length);
  }

  /** Returns false if the queue is full. */
  boolean add(Waiting write) {
    if (waiting.size() == MAX_WAITING || waitingBytes + write.length > MAX_WAITING_BYTES) {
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

  /** Records that a write has been proposed. */
  void began(int length) {
    inFlight += cost(length);
  }

  /** Records that a proposed write has completed. */
  void ended(int length) {
    inFlight -= cost(length);
  }

  /** Runs the requests that fit now, oldest first. Cheap if the queue is empty. */
  void resume(long nowNanos) {
    if (waiting.isEmpty()) {
      return;
    }
    for (Iterator<Waiting> it = waiting.iterator(); it.hasNext(); ) {
      Waiting one = it.next();
      boolean late = nowNanos - one.sinceNanos >= MAX_WAIT_NANOS;
      boolean free = disk.failure() != null || !one.group.leads();
      if (!late && !free && !hasSpace(one.group, one.length)) {
        if (!hasLocalSpace(one.length)) {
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

  private boolean hasSpace(Group group, int length) {
    if (!hasLocalSpace(length)) {
      return false;
    }
    long needed = inFlight + cost(length);
    for (GroupMember member : group.replica().members().all()) {
      if (peers.logSpace(member.node()) < needed
          && peers.brieflyShortOfLog(member.node(), GRACE_NANOS)) {
        return false;
      }
    }
    return group.replica().hasQuorum(node -> peers.logSpace(node) >= needed);
  }

  private boolean hasLocalSpace(int length) {
    long cost = cost(length);
    return disk.dirtyBytes() <= config.maxDirtyBytes()
        && disk.logSpaceBytes() >= cost
        && (inFlight == 0 || inFlight + cost <= disk.walBytes() / 8);
  }

  /** The log space that a write of this length needs. */
  static long cost(int length) {
    return (long) length + RECORD_BYTES;
  }
}
