package io.polarj.storage.raft;

import io.polarj.storage.protocol.StorageLimits;
import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * Takes a full copy. Every byte of it is the effect of decided entries, so a copy that breaks off
 * leaves nothing wrong behind: those entries are applied again, in order, when they come. Only the
 * end of a copy changes what this replica claims to hold, in one durable step. So that a start
 * applies them again too, the first piece waits until it is durable that the blocks vouch for the
 * applied prefix alone (a piece may put back an older state of what was applied above it). What
 * lies between two pieces was never written at the leader, or discarded: it is discarded here too,
 * whole blocks before anything else of their era. What belongs to a snapshot or to the era after it
 * is written as of that era, so that a log which goes on from where this replica was finds the eras
 * before as it left them.
 *
 * <p>A copy comes in rounds: one that builds on the round before is taken only when all of that is
 * here. Where something is written already, the sender is asked for its checksum first, and what is
 * the same counts as received. So that a restart finds most of it, blocks are made durable now and
 * then. Between pieces, a {@link CopyReplay} applies the entries that the leader commits meanwhile.
 */
final class CopyReceiver {
  private static final int BLOCK_BYTES = StorageLimits.BLOCK_BYTES;

  /** A sender repeats its piece with every heartbeat; one that is silent for so many is gone. */
  private static final int PATIENCE = 20;

  /** An entry that is being applied for so many pieces waits for room. */
  private static final int STALLED = 10;

  /** For so long no copy is taken after one for which the disk had no room. */
  private static final long REST_NANOS = 10_000_000_000L;

  /** So many bytes of a copy may be lost by a restart. */
  private static final long DURABLE_EVERY = 64L << 20;

  private final Core core;
  private final int leader;
  private final Runnable installed;
  private final CopyReplay replay;
  private boolean replaying;

  /** The piece that arrived while entries were being replayed, or null. */
  private RaftMessage.CopyPiece deferred;

  private boolean active;
  private boolean busy;
  private boolean holding;
  private int silentBeats;
  private long snapshot;

  /**
   * What this round builds on: the index that the round before stood for, or up to which everything
   * was applied here when the copy began; 0 when it brings everything.
   */
  private long since;

  /** The lowest era of which something lacks, and where in it the next piece begins. */
  private int era;

  private long next;

  /** The era of this round that has nothing any more where the sender has nothing; 0 for none. */
  private int cleared;

  /** What is here at {@code next} was compared, and is not what the sender has. */
  private boolean differs;

  /** The first byte written from {@code next} on in an era, as found last. */
  private long filled = -1;

  private int filledEra;
  private long unsynced;
  private long restsUntil = Long.MIN_VALUE;
  private int stalled;

  CopyReceiver(Core core, int leader, Runnable installed) {
    this.core = core;
    this.leader = leader;
    this.installed = installed;
    this.replay = new CopyReplay(core, leader);
  }

  boolean active() {
    return active;
  }

  void onPiece(RaftMessage.CopyPiece piece) {
    silentBeats = 0;
    if (needless(piece.snapshot())) {
      stop();
      acknowledge(piece.snapshot(), true);
      return;
    }
    if (core.now() < restsUntil || active && piece.snapshot() < snapshot) {
      return; // a late piece of a copy that was given up
    }
    if (busy && active) {
      deferred = replaying ? piece : null; // otherwise it is sent again
      return;
    }
    if (active && piece.snapshot() > snapshot && piece.since() == snapshot && roundEnded(piece)) {
      snapshot = piece.snapshot();
      since = Math.min(replay.replayed(), snapshot);
      if (since > piece.since()) {
        core.loop.reached(RaftProbe.COPY_BUILT_ON_REPLAY);
      }
      replay.restart(snapshot);
      cleared = 0;
      place(piece.era(), 0);
    } else if (!active || piece.snapshot() > snapshot || piece.since() == 0 && since != 0) {
      begin(piece);
    }
    stalled = core.applies.idle() ? 0 : stalled + 1;
    if (busy || stalled > 0 && stalled < STALLED) {
      return;
    }
    if (piece.asks()) {
      acknowledge(snapshot, false);
    } else if (piece.since() != since || !expected(piece)) {
      core.loop.reached(RaftProbe.COPY_RESUMED);
      acknowledge(snapshot, false);
    } else if (fits(piece) && LogEntry.crcOf(piece.bytes()) == piece.crc()) {
      if (piece.written().length > 0 && cleared != piece.era()) {
        busy = true;
        BitSet stays = BitSet.valueOf(piece.written());
        stays.or(core.applies.blocksUnderWay());
        makeRoom(piece, stays, 0);
      } else if (stalled == 0) {
        take(piece);
      }
    }
  }

  /** Takes the entries of an Append for replay. */
  void onEntries(RaftMessage.Append append) {
    if (active) {
      for (LogEntry entry : append.entries()) {
        if (entry.header().segment() == append.term() || entry.index() <= append.decided()) {
          replay.offer(entry);
        }
      }
      replay.committed(append.decided());
      replayNext();
    }
  }

  /** Entries received during the copy that the leader has not committed. */
  List<LogEntry> uncommitted() {
    return replay.uncommitted();
  }

  private void replayNext() {
    if (active && !busy) {
      replaying = replay.applyNext(this::replayed);
      busy = replaying;
    }
  }

  private void replayed(IOException error) {
    RaftMessage.CopyPiece piece = deferred;
    deferred = null;
    replaying = false;
    ended(
        error,
        () -> {
          if (piece != null) {
            onPiece(piece);
          }
          replayNext();
        });
  }

  private void take(RaftMessage.CopyPiece piece) {
    if (piece.compares()) {
      compare(piece);
    } else {
      write(piece);
    }
  }

  /**
   * What the sender has nothing of in an era goes before anything of it is brought: so a copy fits
   * where the chunk does, in whatever order blocks were discarded and written there. It also finds
   * what is the same as before at the sender, but was written here in the era and discarded since.
   * An entry that is being applied may wait for just that room; nothing is taken before it has it.
   */
  private void makeRoom(RaftMessage.CopyPiece piece, BitSet stays, long from) {
    long size = core.store.size();
    long at = core.store.nextWritten(piece.era(), from);
    while (at < size && stays.get(block(at))) {
      at = core.store.nextWritten(piece.era(), (block(at) + 1L) * BLOCK_BYTES);
    }
    if (at >= size) {
      core.store.unreserve(stays);
      if (!core.applies.idle()) {
        ended(null, () -> {});
      } else if (core.store.fits(stays, piece.era())) {
        cleared = piece.era();
        replay.open(eraOf(piece));
        take(piece);
      } else {
        rest();
      }
      return;
    }
    long begin = (long) block(at) * BLOCK_BYTES;
    int next = stays.nextSetBit(block(at));
    long end = next < 0 ? size : Math.min(size, (long) next * BLOCK_BYTES);
    core.store.discard(
        begin,
        end - begin,
        eraOf(piece),
        error -> {
          if (error != null || !active || piece.snapshot() != snapshot || !core.roles.alive()) {
            ended(error, () -> {});
          } else {
            makeRoom(piece, stays, end);
          }
        });
  }

  /**
   * To wait with a piece would be to wait for ever: the sender may give blocks back meanwhile, and
   * only another beginning brings that here.
   */
  private void rest() {
    core.loop.reached(RaftProbe.COPY_WITHOUT_ROOM);
    restsUntil = core.now() + REST_NANOS;
    busy = false;
    stop();
  }

  private static int block(long at) {
    return (int) (at / BLOCK_BYTES);
  }

  /** Whether the blocks have all up to there, or the log has it and can give it to them. */
  private boolean needless(long ofSnapshot) {
    boolean useless = core.applies.stuck() || core.applies.lacksRoom();
    return ofSnapshot <= (useless ? core.applies.applied() : core.journal.decided());
  }

  /** Whether all of the round is here on which the piece's own builds. */
  private boolean roundEnded(RaftMessage.CopyPiece piece) {
    return era > piece.era() && next == 0;
  }

  private void place(int newEra, long at) {
    era = newEra;
    next = at;
    differs = false;
  }

  /** Whether all that comes before it is here, and what it builds on too. */
  private boolean expected(RaftMessage.CopyPiece piece) {
    if (piece.last() || piece.era() == era) {
      return piece.era() == era && piece.start() == next && piece.before() < era;
    }
    return piece.era() > era && next == 0 && piece.start() == 0 && piece.before() < era;
  }

  private boolean fits(RaftMessage.CopyPiece piece) {
    int length = piece.length();
    return piece.offset() >= piece.start()
        && length >= 0
        && length <= WriteRequest.MAX_BYTES
        && piece.offset() <= core.store.size() - length
        && length % WriteRequest.ALIGNMENT == 0
        && piece.bytes().length == (piece.compares() ? 0 : length)
        && (!piece.last() || length == 0)
        && piece.before() < Math.max(1, piece.era());
  }

  /** Called with every heartbeat: once the log has overtaken the copy, the leader sends no more. */
  void tick(long committed) {
    boolean overtaken = needless(snapshot);
    if (active && !busy && (overtaken || ++silentBeats > PATIENCE)) {
      core.loop.reached(overtaken ? RaftProbe.COPY_OVERTAKEN : RaftProbe.COPY_ABANDONED);
      stop();
    }
    replay.committed(committed);
    replay.tick();
    replayNext();
  }

  void abandon() {
    stop();
  }

  private void begin(RaftMessage.CopyPiece piece) {
    active = true;
    snapshot = piece.snapshot();
    since = piece.since() == 0 ? 0 : core.applies.applied(); // stays, for nothing is applied now
    replay.restart(snapshot);
    filled = -1;
    cleared = 0;
    place(core.applies.eraLacking(), 0);
    if (!holding) {
      holding = true;
      core.applies.suspend();
      busy = true;
      core.store.sync(error -> ended(error, () -> {}));
    }
  }

  private void stop() {
    active = false;
    deferred = null;
    replay.clear();
    release();
  }

  /** Entries may be applied again, unless a piece under way could cross one of them. */
  private void release() {
    if (holding && !active && !busy) {
      holding = false;
      core.applies.resume();
    }
  }

  /** What is here already need not come. What can not be read is as good as different. */
  private void compare(RaftMessage.CopyPiece piece) {
    busy = true;
    core.store.readEra(
        piece.era(),
        piece.offset(),
        piece.length(),
        (bytes, error) -> {
          boolean current = active && piece.snapshot() == snapshot && core.roles.alive();
          if (current && error == null && Arrays.equals(LogEntry.digestOf(bytes), piece.digest())) {
            write(piece);
            return;
          }
          ended(
              null,
              () -> {
                if (current) {
                  differs = true;
                  acknowledge(snapshot, false);
                }
              });
        });
  }

  private void write(RaftMessage.CopyPiece piece) {
    busy = true;
    long gap = piece.last() || piece.same() ? 0 : piece.offset() - piece.start();
    if (gap > 0 && core.store.nextWritten(piece.era(), piece.start()) < piece.offset()) {
      replay.discard(
          piece.start(),
          gap,
          eraOf(piece),
          error -> {
            if (error != null) {
              ended(error, () -> {});
            } else {
              writeBytes(piece);
            }
          });
    } else {
      writeBytes(piece);
    }
  }

  private void writeBytes(RaftMessage.CopyPiece piece) {
    if (!core.roles.alive()) {
      return;
    }
    if (piece.last() && core.plants(PlantedBug.COPY_BEFORE_DURABLE)) {
      ended(null, () -> install(piece));
    } else if (piece.last()) {
      core.store.sync(error -> ended(error, () -> install(piece)));
    } else if (piece.bytes().length == 0) {
      ended(null, () -> advance(piece));
    } else if (!core.store.fits(blocksOf(piece), piece.era())) {
      rest();
    } else {
      replay.write(
          piece.offset(), piece.bytes(), eraOf(piece), error -> ended(error, () -> advance(piece)));
    }
  }

  private static BitSet blocksOf(RaftMessage.CopyPiece piece) {
    BitSet blocks = new BitSet();
    blocks.set(block(piece.offset()), block(piece.offset() + piece.length() - 1) + 1);
    return blocks;
  }

  private static Era eraOf(RaftMessage.CopyPiece piece) {
    return new Era(piece.era(), piece.before());
  }

  private void ended(IOException error, Runnable then) {
    if (!core.roles.alive()) {
      return;
    }
    busy = false;
    release();
    if (error != null) {
      core.roles.fail(error);
    } else if (active) {
      then.run();
    }
  }

  private void advance(RaftMessage.CopyPiece piece) {
    if (piece.snapshot() == snapshot) {
      long end = piece.offset() + piece.length();
      boolean whole = end == core.store.size();
      place(whole ? piece.era() + 1 : piece.era(), whole ? 0 : end);
      unsynced += piece.bytes().length;
      if (unsynced >= DURABLE_EVERY) {
        unsynced = 0;
        core.store.sync(error -> {
          if (error != null && core.roles.alive()) {
            core.roles.fail(error);
          }
        });
      }
      acknowledge(snapshot, false);
      replayNext();
    }
  }

  /** Whether something is written where the next piece goes, so that it is worth comparing. */
  private boolean held() {
    if (differs || since > core.applies.applied()) {
      return false; // or it was changed since the round before
    }
    if (filledEra != era || filled < next) {
      filledEra = era;
      filled = core.store.nextWritten(era, next);
    }
    return filled < Math.min(core.store.size(), next + core.settings.copyBytes());
  }

  private void install(RaftMessage.CopyPiece piece) {
    core.loop.reached(RaftProbe.COPY_INSTALLED);
    if (core.applies.lacksRoom()) {
      core.loop.reached(RaftProbe.COPY_IN_PLACE_OF_LOG);
    }
    busy = true;
    core.journal.install(
        new Snapshot(piece.snapshot(), piece.state()),
        () -> {
          busy = false;
          stop();
          acknowledge(piece.snapshot(), true);
          installed.run();
        });
  }

  private void acknowledge(long ofSnapshot, boolean complete) {
    core.send(
        leader,
        new RaftMessage.CopyAck(
            core.group,
            core.self,
            core.term(),
            ofSnapshot,
            since,
            era,
            next,
            active && held(),
            complete));
  }
}
