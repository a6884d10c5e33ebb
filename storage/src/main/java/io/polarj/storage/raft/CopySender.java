package io.polarj.storage.raft;

import io.polarj.storage.protocol.StorageLimits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * Sends the chunk to a follower whose missing entries are trimmed, piece by piece, the next only
 * when the one before is written there and the pace allows it: slow on purpose, clients come first,
 * unless they are waiting for this follower to complete a majority. The copy stands for the index
 * applied when it began; pieces read later may be newer, which the replay of the log above that
 * index evens out.
 *
 * <p>The log need not be kept for as long as all that takes. If it was trimmed above that index
 * meanwhile, another round follows, which stands for the index applied then. It brings only the
 * blocks changed by entries that the follower has not replayed ({@link CopyReplay}). Such a round
 * is short, so it is not paced, and the log is kept for it while there is space.
 *
 * <p>The follower says first up to which index it has applied everything. Blocks that were not
 * changed since are passed over, if {@link LastChanges} knows them here; else all are gone through.
 * Where it has something already, from a copy that broke off or from before, it is told the
 * checksum first, and only what differs is sent: so a copy goes on where it was, whoever restarted.
 *
 * <p>What the snapshots show comes first, the oldest first, then what was the present era when the
 * copy began: of each only what differs from the one before, and nothing of those that the follower
 * has taken itself. A snapshot taken meanwhile ends that era, whose content is then what the
 * snapshot shows; when a snapshot of the copy is deleted meanwhile, the copy is given up and begins
 * anew.
 */
final class CopySender {
  private static final int BLOCK_BYTES = StorageLimits.BLOCK_BYTES;
  private static final byte[] NOTHING = new byte[0];

  /** A round of no more blocks (16 MiB) has the log kept for it. */
  private static final int SHORT_ROUND = 256;

  private final Core core;
  private final Quorum quorum;
  private final int to;
  private long snapshot;
  private SnapshotSet snapshots;
  private List<Integer> eras;

  /** What this round builds on: see {@link RaftMessage.CopyPiece}. */
  private long since = RaftMessage.CopyPiece.ASKS;

  private int round;

  /** What is to be sent of the era in which the follower was by then; null for all. */
  private BitSet wanted;

  private int wantedBlocks;
  private int wantedEra;
  private int layer;
  private long offset;
  private RaftMessage.CopyPiece outstanding;

  /** The bytes of which the outstanding piece tells only the checksum. */
  private byte[] withheld = NOTHING;

  private long sentNanos;
  private boolean held;
  private boolean reading;
  private boolean resting;
  private boolean finished;
  private boolean broken;

  CopySender(Core core, Quorum quorum, int to) {
    this.quorum = quorum;
    this.core = core;
    this.to = to;
    begin();
  }

  private void begin() {
    snapshot = core.applies.applied();
    snapshots = core.applies.snapshots();
    eras = new ArrayList<>(snapshots.live());
    eras.add(snapshots.era());
  }

  /** The index the copy stands for now. */
  long snapshot() {
    return snapshot;
  }

  /** The log above this index must stay for now. */
  long keepsLogAbove() {
    return isShort() || layer == eras.size() ? snapshot : Long.MAX_VALUE;
  }

  private boolean isShort() {
    return wanted != null && wantedBlocks <= SHORT_ROUND;
  }

  private void want(BitSet blocks) {
    wanted = blocks;
    wantedBlocks = blocks == null ? 0 : blocks.cardinality();
  }

  boolean finished() {
    return finished;
  }

  /** Sends nothing any more: what it still reads must not go out under a later term. */
  void end() {
    finished = true;
    outstanding = null;
  }

  /** Whether another copy has to take its place. */
  boolean broken() {
    return broken;
  }

  /** Sends the outstanding piece again, or starts; a sign of life while it rests. */
  void tick() {
    if (finished || broken) {
      return;
    }
    if (outstanding != null && outdated()) {
      outstanding = null;
    }
    if (outstanding != null) {
      core.send(to, outstanding);
    } else if (resting) {
      core.send(to, piece(offset, false, false, offset, 0, NOTHING, NOTHING, NOTHING));
    } else if (!reading) {
      next();
    }
  }

  /**
   * The follower may wait for room with the first piece of an era: blocks that were given back
   * since then make it there too, and must not be brought.
   */
  private boolean outdated() {
    SnapshotSet known = core.applies.snapshots();
    int era = outstanding.era();
    return outstanding.written().length > 0
        && (era == known.era() || known.has(era))
        && !Arrays.equals(outstanding.written(), writtenBlocks(view(era)));
  }

  /** Goes on wherever the follower is, which may be further back after a repeated message. */
  void onAck(RaftMessage.CopyAck ack) {
    if (ack.snapshot() != snapshot || finished || broken) {
      return;
    }
    if (ack.installed()) {
      end();
      return;
    }
    if (outstanding == null || ack.next() > core.store.size()) {
      return;
    }
    boolean there = ack.era() == outstanding.era() && ack.next() == outstanding.start();
    if (ack.since() != since) {
      buildOn(ack);
      goOn(ack);
    } else if (!there) {
      goOn(ack);
    } else if (outstanding.compares() && !ack.held()) {
      core.loop.reached(RaftProbe.COPY_DIFFERS);
      send(
          piece(
              outstanding.start(),
              false,
              false,
              outstanding.offset(),
              withheld.length,
              withheld,
              NOTHING,
              NOTHING));
    }
  }

  /** Brings what was changed since what the follower has, or everything if that is not known. */
  private void buildOn(RaftMessage.CopyAck ack) {
    want(ack.since() == 0 ? null : core.applies.changes().above(ack.since()));
    since = wanted == null ? 0 : ack.since();
    seek(ack.era(), ack.next());
    wantedEra = layer == eras.size() ? 0 : eras.get(layer);
    if (wanted != null) {
      core.loop.reached(RaftProbe.COPY_OF_CHANGES);
    }
  }

  private void goOn(RaftMessage.CopyAck ack) {
    boolean compared = outstanding.compares();
    boolean paced = (round == 0 || !isShort()) && quorum.majority(quorum::active);
    long rest = !paced ? 0 : core.pace.rest(core.now(), sentNanos, outstanding.length(), compared);
    if (compared) {
      core.loop.reached(RaftProbe.COPY_FOUND_THE_SAME);
    }
    outstanding = null;
    withheld = NOTHING;
    held = ack.held();
    seek(ack.era(), ack.next());
    if (rest == 0 || layer == eras.size()) {
      next();
    } else {
      resting = true;
      core.loop.schedule(
          rest,
          () -> {
            resting = false;
            if (!finished && !broken) {
              next();
            }
          });
    }
  }

  /** Goes to the first era that is not below the one asked for. */
  private void seek(int era, long at) {
    layer = 0;
    while (layer < eras.size() && eras.get(layer) < era) {
      layer++;
    }
    offset = layer < eras.size() && eras.get(layer) == era ? at : 0;
  }

  private void next() {
    if (since == RaftMessage.CopyPiece.ASKS) {
      send(piece(0, false, false, 0, 0, NOTHING, NOTHING, NOTHING));
      return;
    }
    if (layer == eras.size()) {
      if (core.journal.snapshot().index() > snapshot) {
        again();
      } else {
        byte[] state = core.journal.clients().encode(snapshots);
        send(piece(0, false, true, core.store.size(), 0, NOTHING, NOTHING, state));
      }
      return;
    }
    SnapshotSet known = core.applies.snapshots();
    int era = eras.get(layer);
    int before = before();
    boolean present = era == known.era();
    if (!present && !known.has(era) || before != 0 && !known.has(before)) {
      broken = true; // what it shows is being forgotten
      return;
    }
    int view = view(era);
    long size = core.store.size();
    long end = size;
    if (limited()) {
      long changed = nextWanted(offset);
      if (changed > offset) {
        passOver(changed);
        return;
      }
      end = blockEnd(offset);
    }
    if (before != 0 && (wanted == null || era != wantedEra)) {
      long different = core.store.nextDifferent(before, view, offset);
      if (different > offset) {
        passOver(limited() ? Math.min(different, nextUnwanted(offset)) : different);
        return;
      }
      end = blockEnd(offset);
    }
    long at = Math.min(end, core.store.nextWritten(view, offset));
    bring(at, end - at, present, era);
  }

  /** The log does not reach back to where this round began: what was changed since follows. */
  private void again() {
    core.loop.reached(RaftProbe.COPY_ROUND_AGAIN);
    wantedEra = eras.getLast();
    since = snapshot;
    want(core.applies.changes().above(since));
    held = false; // what was changed just now is hardly there
    begin();
    if (!eras.contains(wantedEra)) {
      broken = true; // what was the present era then is shown by nothing now
      return;
    }
    round++;
    layer = eras.indexOf(wantedEra);
    offset = 0;
    next();
  }

  private int view(int era) {
    return era == core.applies.snapshots().era() ? ChunkStore.PRESENT : era;
  }

  /**
   * Whether the follower has this era and those after it, but for the blocks wanted: no entry that
   * it lacks has touched others.
   */
  private boolean limited() {
    return wanted != null && layer < eras.size() && eras.get(layer) >= wantedEra;
  }

  private void passOver(long to) {
    send(piece(offset, true, false, to, 0, NOTHING, NOTHING, NOTHING));
  }

  private long nextWanted(long from) {
    int block = wanted.nextSetBit(block(from));
    long size = core.store.size();
    return block < 0 ? size : Math.min(size, Math.max(from, (long) block * BLOCK_BYTES));
  }

  private long nextUnwanted(long from) {
    return Math.min(core.store.size(), (long) wanted.nextClearBit(block(from)) * BLOCK_BYTES);
  }

  private long blockEnd(long at) {
    return Math.min(core.store.size(), (block(at) + 1L) * BLOCK_BYTES);
  }

  /** For the receiver to make room first: see {@link RaftMessage.CopyPiece}. */
  private byte[] writtenBlocks(int view) {
    BitSet written = new BitSet();
    long size = core.store.size();
    for (long at = core.store.nextWritten(view, 0);
        at < size;
        at = core.store.nextWritten(view, blockEnd(at))) {
      written.set(block(at));
    }
    written.set(block(size - 1) + 1);
    return written.toByteArray();
  }

  private static int block(long at) {
    return (int) (at / BLOCK_BYTES);
  }

  private int before() {
    return layer == 0 || layer == eras.size() ? 0 : eras.get(layer - 1);
  }

  /** Nothing is written from where the copy is to the offset; then bytes follow, if any. */
  private void bring(long at, long most, boolean present, int era) {
    if (most == 0) {
      send(piece(offset, false, false, at, 0, NOTHING, NOTHING, NOTHING));
      return;
    }
    reading = true;
    core.applies.read(
        present ? 0 : era,
        Long.MAX_VALUE,
        at,
        (int) Math.min(core.settings.copyBytes(), most),
        (outcome, bytes) -> {
          reading = false; // what could not be read is tried again with the next tick
          boolean still = !present || core.applies.snapshots().era() == era;
          if (outcome != Outcome.OK || !still || finished) {
            return;
          }
          if (held) {
            withheld = bytes;
            byte[] digest = LogEntry.digestOf(bytes);
            send(piece(offset, false, false, at, bytes.length, NOTHING, digest, NOTHING));
          } else {
            send(piece(offset, false, false, at, bytes.length, bytes, NOTHING, NOTHING));
          }
        });
  }

  private void send(RaftMessage.CopyPiece piece) {
    sentNanos = core.now();
    outstanding = piece;
    core.send(to, piece);
  }

  private RaftMessage.CopyPiece piece(
      long start,
      boolean same,
      boolean last,
      long at,
      int length,
      byte[] bytes,
      byte[] digest,
      byte[] state) {
    boolean first = start == 0 && !last && since != RaftMessage.CopyPiece.ASKS;
    return new RaftMessage.CopyPiece(
        core.group,
        core.self,
        core.term(),
        snapshot,
        since,
        last ? eras.getLast() + 1 : eras.get(layer),
        before(),
        start,
        same,
        last,
        at,
        length,
        bytes,
        LogEntry.crcOf(bytes),
        digest,
        state,
        first ? writtenBlocks(view(eras.get(layer))) : NOTHING);
  }
}
