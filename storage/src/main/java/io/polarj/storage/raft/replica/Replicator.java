package io.polarj.storage.raft.replica;

import io.polarj.storage.raft.RaftProbe;
import io.polarj.storage.raft.copy.CopySender;
import io.polarj.storage.raft.log.EntryCollector;
import io.polarj.storage.raft.log.LogEntry;
import io.polarj.storage.raft.log.Slot;
import io.polarj.storage.raft.message.RaftMessage;
import java.util.ArrayList;
import java.util.List;

/**
 * Replicates the leader's log. Sends new entries and those that a member requests, or a full copy
 * if the requested entries are trimmed.
 */
final class Replicator {
  private final Core core;
  private final Quorum quorum;
  private final List<LogEntry> unsent = new ArrayList<>();
  private long unsentBytes;
  private long start;
  private boolean ended;

  Replicator(Core core, Quorum quorum) {
    this.core = core;
    this.quorum = quorum;
  }

  /** Sets the first index of this term's segment. */
  void open(long barrierStart) {
    start = barrierStart;
  }

  /** Queues the entry. Entries of one loop iteration share a message, up to a size limit. */
  void add(LogEntry entry) {
    if (unsent.isEmpty()) {
      core.loop.execute(this::sendUnsent);
    }
    unsent.add(entry);
    unsentBytes += entry.payload().length;
    if (unsentBytes >= EntryCollector.MAX_BYTES) {
      sendUnsent();
    }
  }

  private void sendUnsent() {
    if (ended || unsent.isEmpty()) {
      return;
    }
    LogEntry[] entries = unsent.toArray(LogEntry[]::new);
    unsent.clear();
    unsentBytes = 0;
    for (Progress peer : quorum.peers()) {
      if (peer.barrierTerm == core.term() || peer.copying()) {
        send(peer.replica, entries);
      }
    }
  }

  private void send(int to, LogEntry[] entries) {
    core.send(
        to,
        new RaftMessage.Append(
            core.group,
            core.self,
            core.term(),
            start,
            core.journal.last(),
            core.journal.committed(),
            core.committedBits(),
            entries));
  }

  /**
   * Sends the requested entries whose content is final. An empty request means that the member has
   * no space to apply the log. It gets a full copy, which needs space only for live data.
   *
   * @param closing the end of the previous segment while it is being closed, otherwise 0; entries
   *     up to it are final although not yet committed
   */
  void supply(Progress peer, long[] indices, long closing) {
    if (indices.length == 0) {
      if (peer.applied < core.applies.applied()) {
        peer.stuck = true;
        startCopy(peer);
      }
      return;
    }
    List<Long> wanted = new ArrayList<>();
    for (long index : indices) {
      if (index <= core.journal.snapshot().index()) {
        peer.stuck = index <= peer.committed || (peer.stuck && peer.copying());
        startCopy(peer);
        return;
      }
      Slot slot = core.journal.slot(index);
      boolean certain =
          slot != null
              && (slot.committed || slot.header.segment() == core.term() || index <= closing);
      if (certain) {
        wanted.add(index);
      }
    }
    new EntryCollector(
            core.journal,
            wanted,
            entries -> {
              if (!ended) {
                send(peer.replica, entries);
              }
            })
        .start();
  }

  // ---- full copies

  private CopySender newCopy(Progress peer) {
    return new CopySender(core.copyContext, () -> quorum.majority(quorum::active), peer.replica);
  }

  private void startCopy(Progress peer) {
    if (!peer.copying()) {
      core.loop.reached(RaftProbe.COPY_BEGUN);
      peer.copy = newCopy(peer);
      peer.copy.tick();
    }
  }

  /** Called with every heartbeat. */
  void tick() {
    for (Progress peer : quorum.peers()) {
      if (peer.copy != null && peer.copy.broken()) {
        peer.copy = newCopy(peer);
      }
      if (peer.copy != null) {
        peer.copy.tick();
      }
    }
  }

  void onCopyAck(Progress peer, RaftMessage.CopyAck ack) {
    if (peer.copy != null) {
      peer.copied(core.now());
      peer.copy.onAck(ack);
    }
  }

  /** Drops the member's copy if its latest status shows that it no longer needs one. */
  void advanced(Progress peer) {
    if (peer.copy == null) {
      return;
    }
    boolean overtaken = !peer.stuck && peer.committed >= peer.copy.snapshot();
    if (peer.copy.finished() || overtaken) {
      peer.copy = null;
    }
  }

  /**
   * Returns the index above which the log must be retained for members that are keeping up.
   *
   * @param urgent whether the log is nearly full, so that only the most advanced majority counts,
   *     if one is active
   */
  long trimLimit(boolean urgent) {
    if (urgent && quorum.majority(quorum::active)) {
      int needed = quorum.neededFollowers();
      return needed == 0
          ? Long.MAX_VALUE
          : quorum.reachedBy(needed, peer -> quorum.active(peer) ? neededAbove(peer) : 0);
    }
    long limit = Long.MAX_VALUE;
    for (Progress peer : quorum.peers()) {
      limit = Math.min(limit, neededAbove(peer));
    }
    return limit;
  }

  private long neededAbove(Progress peer) {
    if (!peer.keepsUp(core.now(), quorum.silenceNanos())) {
      return Long.MAX_VALUE;
    }
    return peer.copying() ? peer.copy.keepsLogAbove() : peer.committed;
  }

  /** Called when leadership ends. */
  void end() {
    ended = true;
    for (Progress peer : quorum.peers()) {
      if (peer.copy != null) {
        peer.copy.end();
      }
    }
  }
}
