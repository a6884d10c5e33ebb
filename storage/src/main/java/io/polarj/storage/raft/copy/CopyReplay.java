package io.polarj.storage.raft.copy;

import io.polarj.platform.disk.IoCallback;
import io.polarj.storage.protocol.SectorPatch;
import io.polarj.storage.protocol.StorageLimits;
import io.polarj.storage.raft.RaftProbe;
import io.polarj.storage.raft.WriteRequest;
import io.polarj.storage.raft.apply.Era;
import io.polarj.storage.raft.apply.JoinedCallback;
import io.polarj.storage.raft.log.EntryHeader;
import io.polarj.storage.raft.log.EntryKind;
import io.polarj.storage.raft.log.LogEntry;
import io.polarj.storage.raft.message.RaftMessage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * Applies the leader's new entries to the blocks while a round of a full copy is in progress. The
 * next round then needs only the blocks changed above {@link #replayed}, so a copy converges at any
 * write rate that the follower's disk can sustain, and the leader need not retain its log for it.
 *
 * <p>Like the pieces, these entries bypass the log and count only when a copy is installed. They
 * are committed, and are applied without gaps and in order wherever they overlap.
 *
 * <p>INV-RAFT-13: a piece never overwrites a sector that was replayed in its round. The piece may
 * have been read before the entry was committed. Every sector that the round has passed therefore
 * has its content as of {@link #replayed}, or is changed by a later entry.
 *
 * <p>Replay covers the newest era of the round and ends at the first entry about snapshots. The
 * {@link CopyReceiver} runs one batch of entries or one piece at a time.
 */
final class CopyReplay {
  private static final int SECTOR_BYTES = WriteRequest.ALIGNMENT;

  /** Entries applied together, and requested together. */
  private static final int BATCH = 64;

  private static final long MAX_BUFFERED_BYTES = 16L << 20;

  private final CopyContext replica;
  private final int leader;
  private final TreeMap<Long, LogEntry> buffered = new TreeMap<>();
  private final BitSet replayedSectors = new BitSet();
  private long bufferedBytes;
  private long replayed;
  private long committed;

  /** The last index of the request in flight, or 0. */
  private long requested;

  /** The era that the round has reached; null before its first piece. */
  private Era era;

  CopyReplay(CopyContext replica, int leader) {
    this.replica = replica;
    this.leader = leader;
  }

  /** Starts a round that represents this index. */
  void restart(long index) {
    replayed = index;
    replayedSectors.clear();
    era = null;
    requested = 0;
    while (!buffered.isEmpty() && buffered.firstKey() <= index) {
      remove(buffered.firstKey());
    }
  }

  /** Releases the memory when the copy is over. */
  void clear() {
    restart(Long.MAX_VALUE);
  }

  /** All earlier eras are complete, and this one has no block that the leader lacks. */
  void open(Era reached) {
    era = reached;
  }

  /** Every entry of the round up to this index has been passed to the blocks. */
  long replayed() {
    return replayed;
  }

  /** Buffers an entry that is committed, or that belongs to the leader's own term. */
  void offer(LogEntry entry) {
    if (entry.index() <= replayed || buffered.putIfAbsent(entry.index(), entry) != null) {
      return;
    }
    bufferedBytes += cost(entry);
    Long evicted;
    while (bufferedBytes > MAX_BUFFERED_BYTES
        && (evicted = buffered.higherKey(replayed + BATCH)) != null) {
      remove(evicted);
    }
    if (entry.index() <= requested) {
      requested = 0;
    }
  }

  /** The leader has committed everything up to this index. */
  void committed(long index) {
    committed = Math.max(committed, index);
  }

  /** Buffered entries that the leader has not committed. */
  List<LogEntry> uncommitted() {
    return List.copyOf(buffered.tailMap(committed, false).values());
  }

  /** Allows another request; the last one may be lost. */
  void tick() {
    requested = 0;
  }

  /** Starts the next batch and returns true, or returns false without a callback. */
  boolean applyNext(IoCallback done) {
    if (era == null || replayed >= committed) {
      return false;
    }
    if (!buffered.containsKey(replayed + 1)) {
      request();
      return false;
    }
    List<LogEntry> batch = nextBatch();
    if (batch.isEmpty() || !replica.store().fits(blocksOf(batch), era.number())) {
      return false;
    }
    replica.loop().reached(RaftProbe.COPY_REPLAYED_ENTRIES);
    List<Consumer<IoCallback>> changes = new ArrayList<>();
    for (LogEntry entry : batch) {
      EntryHeader header = entry.header();
      remove(++replayed);
      if (header.kind() == EntryKind.DISCARD) {
        markReplayed(header.offset(), header.length());
        changes.add(ended -> replica.store().discard(header.offset(), header.length(), era, ended));
      } else if (header.kind().writes()) {
        // The sectors that a patch omits must still come from a piece.
        List<SectorPatch.Run> runs = entry.runs();
        runs.forEach(run -> markReplayed(run.offset(), run.length()));
        changes.add(ended -> replica.store().write(runs, era, ended));
      }
    }
    runAll(changes, done);
    return true;
  }

  /** Writes the bytes of a piece, except to replayed sectors. */
  void write(long offset, byte[] bytes, Era of, IoCallback done) {
    List<Consumer<IoCallback>> changes = new ArrayList<>();
    for (Range range : notReplayed(offset, offset + bytes.length)) {
      byte[] part =
          range.end - range.start == bytes.length
              ? bytes
              : Arrays.copyOfRange(bytes, (int) (range.start - offset), (int) (range.end - offset));
      changes.add(ended -> replica.store().write(range.start, part, of, ended));
    }
    runAll(changes, done);
  }

  /** Discards the gap before a piece, except for replayed sectors. */
  void discard(long offset, long length, Era of, IoCallback done) {
    List<Consumer<IoCallback>> changes = new ArrayList<>();
    for (Range range : notReplayed(offset, offset + length)) {
      changes.add(
          ended -> replica.store().discard(range.start, range.end - range.start, of, ended));
    }
    runAll(changes, done);
  }

  private record Range(long start, long end) {}

  private List<Range> notReplayed(long start, long end) {
    BitSet skipped = replayedSectors.get(sector(start), sector(end));
    if (!skipped.isEmpty()) {
      replica.loop().reached(RaftProbe.COPY_SKIPPED_REPLAYED);
    }
    List<Range> ranges = new ArrayList<>();
    int count = sector(end - start);
    int from = skipped.nextClearBit(0);
    while (from < count) {
      int next = skipped.nextSetBit(from);
      int to = next < 0 ? count : next;
      ranges.add(new Range(start + (long) from * SECTOR_BYTES, start + (long) to * SECTOR_BYTES));
      from = skipped.nextClearBit(to);
    }
    return ranges;
  }

  /**
   * The next committed entries, up to the first that overlaps one of them or cannot be replayed.
   */
  private List<LogEntry> nextBatch() {
    List<LogEntry> batch = new ArrayList<>();
    for (long index = replayed + 1; index <= committed && batch.size() < BATCH; index++) {
      LogEntry entry = buffered.get(index);
      if (entry == null
          || !replayable(entry.header())
          || batch.stream().anyMatch(other -> other.header().conflictsWith(entry.header()))) {
        break;
      }
      batch.add(entry);
    }
    return batch;
  }

  private boolean replayable(EntryHeader header) {
    return header.kind().changesBytes()
        ? header.era() == era.number()
        : !header.kind().isSnapshotOperation();
  }

  private void markReplayed(long offset, int length) {
    replayedSectors.set(sector(offset), sector(offset + length));
  }

  private void request() {
    if (requested == 0) {
      requested = Math.min(committed, replayed + BATCH);
      long[] missing =
          LongStream.rangeClosed(replayed + 1, requested)
              .filter(index -> !buffered.containsKey(index))
              .toArray();
      replica.send(
          leader, new RaftMessage.Need(replica.group(), replica.self(), replica.term(), missing));
    }
  }

  private void runAll(List<Consumer<IoCallback>> changes, IoCallback done) {
    if (changes.isEmpty()) {
      replica.loop().execute(() -> done.completed(null));
      return;
    }
    IoCallback joined = new JoinedCallback(changes.size(), done);
    changes.forEach(change -> change.accept(joined));
  }

  private void remove(long index) {
    bufferedBytes -= cost(buffered.remove(index));
  }

  private static long cost(LogEntry entry) {
    return (long) RaftMessage.SMALL_BYTES + entry.payload().length;
  }

  private static BitSet blocksOf(List<LogEntry> batch) {
    BitSet blocks = new BitSet();
    for (LogEntry entry : batch) {
      EntryHeader header = entry.header();
      if (header.kind().changesBytes()) {
        long last = header.offset() + header.length() - 1;
        blocks.set(
            (int) (header.offset() / StorageLimits.BLOCK_BYTES),
            (int) (last / StorageLimits.BLOCK_BYTES) + 1);
      }
    }
    return blocks;
  }

  private static int sector(long offset) {
    return Math.toIntExact(offset / SECTOR_BYTES);
  }
}
