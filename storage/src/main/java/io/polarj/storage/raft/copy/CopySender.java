package io.polarj.storage.raft.copy;

import io.polarj.platform.Hashes;
import io.polarj.storage.protocol.StorageLimits;
import io.polarj.storage.raft.Outcome;
import io.polarj.storage.raft.RaftProbe;
import io.polarj.storage.raft.apply.ChunkStore;
import io.polarj.storage.raft.log.LogEntry;
import io.polarj.storage.raft.log.SnapshotSet;
import io.polarj.storage.raft.message.RaftMessage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The leader's side of a full copy, for a follower whose missing entries are trimmed.
 *
 * <p>It sends one piece at a time. The rate is limited in favour of client requests, unless the
 * group needs this follower for a majority. The copy represents the index that was applied when it
 * began. Pieces read later may be newer, which replaying the log above that index reconciles.
 *
 * <p>The log is not retained for the whole copy. If it has been trimmed past that index, another
 * round follows for the index applied by then. It sends only the blocks changed by entries that the
 * follower has not replayed ({@link CopyReplay}). A short round is not rate limited, and the log is
 * retained for it while there is space.
 *
 * <p>The follower first reports its applied prefix. Blocks unchanged since then are skipped if
 * {@code LastChanges} reaches back that far. Where the follower already has data, it gets a digest
 * first and the bytes only if they differ. A copy thus resumes after a restart of either side.
 *
 * <p>Snapshots are sent oldest first, followed by the era that was current when the copy began.
 * Each is sent as the difference from its predecessor, and those that the follower has taken itself
 * are skipped. A snapshot taken meanwhile ends the last era, which is then read from that snapshot.
 * If a snapshot of the copy is deleted, the copy starts again.
 */
public final class CopySender {
  private static final int BLOCK_BYTES = StorageLimits.BLOCK_BYTES;
  private static final byte[] NOTHING = new byte[0];

  /** The log is retained for a round of at most this many blocks (16 MiB). */
  private static final int SHORT_ROUND = 256;

  private final CopyContext replica;

  /** Whether the group has a majority without the receiver. If not, the rate is not limited. */
  private final BooleanSupplier majorityActive;

  private final int to;
  private long snapshot;
  private SnapshotSet snapshots;
  private List<Integer> eras;

  /** The index that this round builds on. See {@link RaftMessage.CopyPiece}. */
  private long since = RaftMessage.CopyPiece.ASKS;

  private int round;

  /** The blocks to send from {@code wantedEra} on, or null for all. */
  private BitSet wanted;

  private int wantedBlocks;
  private int wantedEra;
  private int layer;
  private long offset;
  private RaftMessage.CopyPiece outstanding;

  /** The data of the outstanding piece, if only its digest was sent. */
  private byte[] withheld = NOTHING;

  private long sentNanos;
  private boolean held;
  private boolean reading;
  private boolean pausing;
  private boolean finished;
  private boolean broken;

  public CopySender(CopyContext replica, BooleanSupplier majorityActive, int to) {
    this.majorityActive = majorityActive;
    this.replica = replica;
    this.to = to;
    begin();
  }

  private void begin() {
    snapshot = replica.applies().applied();
    snapshots = replica.applies().snapshots();
    eras = new ArrayList<>(snapshots.live());
    eras.add(snapshots.era());
  }

  /** The index that the current round represents. */
  public long snapshot() {
    return snapshot;
  }

  /** The index above which the log must be retained for this copy. */
  public long keepsLogAbove() {
    return isShort() || layer == eras.size() ? snapshot : Long.MAX_VALUE;
  }

  private boolean isShort() {
    return wanted != null && wantedBlocks <= SHORT_ROUND;
  }

  private void want(BitSet blocks) {
    wanted = blocks;
    wantedBlocks = blocks == null ? 0 : blocks.cardinality();
  }

  public boolean finished() {
    return finished;
  }

  /** Stops the copy. A read still in flight must not be sent in a later term. */
  public void end() {
    finished = true;
    outstanding = null;
  }

  /** Whether the copy must be replaced by a new one. */
  public boolean broken() {
    return broken;
  }

  /** Starts the copy or resends the outstanding piece. Sends a keep-alive during a pause. */
  public void tick() {
    if (finished || broken) {
      return;
    }
    if (outstanding != null && outdated()) {
      outstanding = null;
    }
    if (outstanding != null) {
      replica.send(to, outstanding);
    } else if (pausing) {
      replica.send(to, piece(offset, false, false, offset, 0, NOTHING, NOTHING, NOTHING));
    } else if (!reading) {
      next();
    }
  }

  /**
   * Whether the block list in the outstanding piece is stale. The follower may be waiting for
   * space, and blocks freed here since then can be freed there too.
   */
  private boolean outdated() {
    SnapshotSet known = replica.applies().snapshots();
    int era = outstanding.era();
    return outstanding.written().length > 0
        && (era == known.era() || known.has(era))
        && !Arrays.equals(outstanding.written(), writtenBlocks(view(era)));
  }

  /** Continues from the follower's position, which a duplicate message may move backwards. */
  public void onAck(RaftMessage.CopyAck ack) {
    if (ack.snapshot() != snapshot || finished || broken) {
      return;
    }
    if (ack.installed()) {
      end();
      return;
    }
    if (outstanding == null || ack.next() > replica.store().size()) {
      return;
    }
    boolean atOutstanding = ack.era() == outstanding.era() && ack.next() == outstanding.start();
    if (ack.since() != since) {
      buildOn(ack);
      continueFrom(ack);
    } else if (!atOutstanding) {
      continueFrom(ack);
    } else if (outstanding.compares() && !ack.held()) {
      replica.loop().reached(RaftProbe.COPY_DIFFERS);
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

  /** Selects the blocks changed since the follower's index, or all blocks if they are unknown. */
  private void buildOn(RaftMessage.CopyAck ack) {
    want(ack.since() == 0 ? null : replica.applies().changes().above(ack.since()));
    since = wanted == null ? 0 : ack.since();
    seek(ack.era(), ack.next());
    wantedEra = layer == eras.size() ? 0 : eras.get(layer);
    if (wanted != null) {
      replica.loop().reached(RaftProbe.COPY_OF_CHANGES);
    }
  }

  private void continueFrom(RaftMessage.CopyAck ack) {
    boolean compared = outstanding.compares();
    boolean paced = (round == 0 || !isShort()) && majorityActive.getAsBoolean();
    long pauseNanos =
        !paced
            ? 0
            : replica
                .rateLimiter()
                .pauseNanos(replica.now(), sentNanos, outstanding.length(), compared);
    if (compared) {
      replica.loop().reached(RaftProbe.COPY_FOUND_THE_SAME);
    }
    outstanding = null;
    withheld = NOTHING;
    held = ack.held();
    seek(ack.era(), ack.next());
    if (pauseNanos == 0 || layer == eras.size()) {
      next();
    } else {
      pausing = true;
      replica
          .loop()
          .schedule(
              pauseNanos,
              () -> {
                pausing = false;
                if (!finished && !broken) {
                  next();
                }
              });
    }
  }

  /** Moves to the first era at or above the given one. */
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
      if (replica.journal().snapshot().index() > snapshot) {
        startNextRound();
      } else {
        byte[] state = replica.journal().clients().encode(snapshots);
        send(piece(0, false, true, replica.store().size(), 0, NOTHING, NOTHING, state));
      }
      return;
    }
    SnapshotSet known = replica.applies().snapshots();
    int era = eras.get(layer);
    int before = before();
    boolean present = era == known.era();
    if ((!present && !known.has(era)) || (before != 0 && !known.has(before))) {
      broken = true; // a snapshot of this copy was deleted
      return;
    }
    int view = view(era);
    long size = replica.store().size();
    long end = size;
    if (limited()) {
      long changed = nextWanted(offset);
      if (changed > offset) {
        skipTo(changed);
        return;
      }
      end = blockEnd(offset);
    }
    if (before != 0 && (wanted == null || era != wantedEra)) {
      long different = replica.store().nextDifferent(before, view, offset);
      if (different > offset) {
        skipTo(limited() ? Math.min(different, nextUnwanted(offset)) : different);
        return;
      }
      end = blockEnd(offset);
    }
    long at = Math.min(end, replica.store().nextWritten(view, offset));
    sendData(at, end - at, present, era);
  }

  /** Starts another round, because the log no longer reaches back to the start of this one. */
  private void startNextRound() {
    replica.loop().reached(RaftProbe.COPY_ROUND_AGAIN);
    wantedEra = eras.getLast();
    since = snapshot;
    want(replica.applies().changes().above(since));
    held = false; // recently changed blocks are unlikely to match
    begin();
    if (!eras.contains(wantedEra)) {
      broken = true; // no snapshot preserves the era that was current in the last round
      return;
    }
    round++;
    layer = eras.indexOf(wantedEra);
    offset = 0;
    next();
  }

  private int view(int era) {
    return era == replica.applies().snapshots().era() ? ChunkStore.PRESENT : era;
  }

  /**
   * Whether only the wanted blocks must be sent in this era, because the entries that the follower
   * lacks have changed no others.
   */
  private boolean limited() {
    return wanted != null && layer < eras.size() && eras.get(layer) >= wantedEra;
  }

  private void skipTo(long to) {
    send(piece(offset, true, false, to, 0, NOTHING, NOTHING, NOTHING));
  }

  private long nextWanted(long from) {
    int block = wanted.nextSetBit(block(from));
    long size = replica.store().size();
    return block < 0 ? size : Math.min(size, Math.max(from, (long) block * BLOCK_BYTES));
  }

  private long nextUnwanted(long from) {
    return Math.min(replica.store().size(), (long) wanted.nextClearBit(block(from)) * BLOCK_BYTES);
  }

  private long blockEnd(long at) {
    return Math.min(replica.store().size(), (block(at) + 1L) * BLOCK_BYTES);
  }

  /** The bitmap with which the receiver frees space. See {@link RaftMessage.CopyPiece}. */
  private byte[] writtenBlocks(int view) {
    BitSet written = new BitSet();
    long size = replica.store().size();
    for (long at = replica.store().nextWritten(view, 0);
        at < size;
        at = replica.store().nextWritten(view, blockEnd(at))) {
      written.set(block(at));
    }
    return written.isEmpty() ? new byte[1] : written.toByteArray();
  }

  private static int block(long at) {
    return (int) (at / BLOCK_BYTES);
  }

  private int before() {
    return layer == 0 || layer == eras.size() ? 0 : eras.get(layer - 1);
  }

  /** Sends a piece: a gap from the current offset to {@code at}, then any data. */
  private void sendData(long at, long max, boolean present, int era) {
    if (max == 0) {
      send(piece(offset, false, false, at, 0, NOTHING, NOTHING, NOTHING));
      return;
    }
    reading = true;
    replica
        .applies()
        .read(
            present ? 0 : era,
            Long.MAX_VALUE,
            at,
            (int) Math.min(replica.settings().copyBytes(), max),
            (outcome, bytes) -> {
              reading = false; // A failed read is retried on the next tick.
              boolean eraUnchanged = !present || replica.applies().snapshots().era() == era;
              if (outcome != Outcome.OK || !eraUnchanged || finished) {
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
    sentNanos = replica.now();
    outstanding = piece;
    replica.send(to, piece);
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
        replica.group(),
        replica.self(),
        replica.term(),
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
        Hashes.crc32c(bytes),
        digest,
        state,
        first ? writtenBlocks(view(eras.get(layer))) : NOTHING);
  }
}
