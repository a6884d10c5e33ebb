package io.polarj.storage.raft;

import java.util.ArrayList;
import java.util.List;

/**
 * What the leader's members get into their logs: new entries, those that they lack and ask for, and
 * where these are trimmed, a copy of the whole chunk.
 */
final class Feed {
  private final Core core;
  private final Quorum quorum;
  private final List<LogEntry> unsent = new ArrayList<>();
  private long unsentBytes;
  private long start;
  private boolean ended;

  Feed(Core core, Quorum quorum) {
    this.core = core;
    this.quorum = quorum;
  }

  /** Entries of this term begin at that index. */
  void open(long barrierStart) {
    start = barrierStart;
  }

  /** Sends the entry, in one message with others of the loop turn: all, unless that is too much. */
  void add(LogEntry entry) {
    if (unsent.isEmpty()) {
      core.loop.execute(this::sendUnsent);
    }
    unsent.add(entry);
    unsentBytes += entry.payload().length;
    if (unsentBytes >= EntryGather.MOST_BYTES) {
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
            core.journal.decided(),
            core.decidedBits(),
            entries));
  }

  /**
   * Sends what a member lacks, as far as it is certain. When it asks for nothing, it has no room
   * for what the log brings, and a copy has to do, which needs no more than there is now.
   *
   * @param closing the end of the older segment while that is being closed, else 0: up to there
   *     entries are certain though not decided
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
        peer.stuck = index <= peer.decided || (peer.stuck && peer.copying());
        startCopy(peer);
        return;
      }
      Slot slot = core.journal.slot(index);
      boolean certain =
          slot != null
              && (slot.decided || slot.header.segment() == core.term() || index <= closing);
      if (certain) {
        wanted.add(index);
      }
    }
    new EntryGather(
            core.journal,
            wanted,
            entries -> {
              if (!ended) {
                send(peer.replica, entries);
              }
            })
        .start();
  }

  // ---- copies of the whole chunk

  private void startCopy(Progress peer) {
    if (!peer.copying()) {
      core.loop.reached(RaftProbe.COPY_BEGUN);
      peer.copy = new CopySender(core, quorum, peer.replica);
      peer.copy.tick();
    }
  }

  /** With every heartbeat. */
  void tick() {
    for (Progress peer : quorum.peers()) {
      if (peer.copy != null && peer.copy.broken()) {
        peer.copy = new CopySender(core, quorum, peer.replica);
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

  /** The member has told how far it is: a copy may have become needless. */
  void advanced(Progress peer) {
    if (peer.copy == null) {
      return;
    }
    boolean overtaken = !peer.stuck && peer.decided >= peer.copy.snapshot();
    if (peer.copy.finished() || overtaken) {
      peer.copy = null;
    }
  }

  /**
   * The log above this index must not be trimmed, because a member that keeps up needs it.
   *
   * @param urgent the log is nearly full: only the most advanced majority counts, if there is one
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
    return peer.copying() ? peer.copy.keepsLogAbove() : peer.decided;
  }

  /** Leadership is over. */
  void end() {
    ended = true;
    for (Progress peer : quorum.peers()) {
      if (peer.copy != null) {
        peer.copy.end();
      }
    }
  }
}
