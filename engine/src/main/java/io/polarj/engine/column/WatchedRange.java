package io.polarj.engine.column;

import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.trx.EngineTransaction;
import io.polarj.engine.trx.ReadView;
import io.polarj.engine.trx.TransactionTable;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A range of a table's keys, with its cached {@link Pack} and the keys that have changed since.
 * Thread-safe.
 *
 * <p>A pack holds the rows of one snapshot. Every row change writes an undo record first, which
 * adds its key and its writer to the changes here: on the primary directly, and on a replica when
 * it applies that redo. A reader takes the rows of these keys from the table, by the usual rules of
 * visibility, and all others from the pack. Purge, page splits and compactions change no row, and
 * so do not concern a pack. A newer pack absorbs the changes whose writers its snapshot sees, and
 * can therefore serve only snapshots that are at least as new.
 *
 * <p>The transactions that were running when the watch began, the <i>unwatched</i> ones, may have
 * changed any key. A pack that does not include one of them serves only readers who do not see it.
 */
@NullMarked
final class WatchedRange extends Resident {
  /** With more changed keys, reading the range again costs less than looking them up. */
  private static final int MAX_CHANGED_KEYS = 2048;

  private static final int CHANGE_OVERHEAD_BYTES = 80;

  /** A lookup costs about as much as decoding this many rows in a scan. */
  private static final int ROWS_PER_LOOKUP = 8;

  /**
   * The cached columns of the rows that a snapshot saw.
   *
   * @param excluded the unwatched transactions that had not ended
   */
  record Pack(long snapshot, long[] excluded, int rows, Map<Integer, CachedChunk> chunks) {
    boolean serves(SnapshotRows reader) {
      for (long writer : excluded) {
        if (reader.transaction().visible(writer, reader.snapshot())) {
          return false;
        }
      }
      return reader.snapshot() >= snapshot;
    }
  }

  /** A pack, and the keys for which it must not be used, in ascending order. */
  record Contents(Pack pack, List<byte[]> changedKeys) {}

  final CachedTable table;
  final KeyBounds bounds;
  private final AtomicLong allChangeBytes;

  /** The writers of each changed key. A pack includes the changes if it includes these writers. */
  private final Map<byte[], long[]> changes = new TreeMap<>(Arrays::compareUnsigned);

  private long changeBytes;
  private long[] unwatched = {};

  /** No pack can be older, because changes up to this LSN are unknown. */
  private long oldestSnapshot = Long.MAX_VALUE;

  private @Nullable Pack pack;

  /** The columns of the latest scan that could not be decoded, until a row changes. */
  private int @Nullable [] refusedColumns;

  private long lookups;
  private boolean ended;

  /** {@code allChangeBytes} counts the heap that the changes of all ranges take. */
  WatchedRange(CachedTable table, KeyBounds bounds, AtomicLong allChangeBytes) {
    this.table = table;
    this.bounds = bounds;
    this.allChangeBytes = allChangeBytes;
  }

  /** {@code view} was taken after the range began to receive changes. */
  synchronized void watchedSince(ReadView view) {
    unwatched = view.activeIds();
    oldestSnapshot = view.lsn();
  }

  /** Returns false if the range has too many changes, and must be removed. */
  synchronized boolean changed(byte[] key, long writer, TransactionTable transactions) {
    if (ended) {
      return true;
    }
    refusedColumns = null;
    long[] earlier = changes.get(key);
    if (earlier == null) {
      changes.put(key, new long[] {writer});
      count(heapBytes(key));
    } else if (earlier[earlier.length - 1] != writer) {
      changes.put(key, withWriter(earlier, writer, transactions));
    }
    return changes.size() <= MAX_CHANGED_KEYS;
  }

  /** A snapshot that sees a running writer also sees those that have ended, so they are omitted. */
  private static long[] withWriter(long[] earlier, long writer, TransactionTable transactions) {
    long[] running = LongStream.of(earlier).filter(transactions::running).toArray();
    long[] kept = transactions.running(writer) ? running : earlier;
    return LongStream.concat(LongStream.of(kept).filter(id -> id != writer), LongStream.of(writer))
        .toArray();
  }

  private void count(long bytes) {
    changeBytes += bytes;
    allChangeBytes.addAndGet(bytes);
  }

  synchronized long changeBytes() {
    return changeBytes;
  }

  private static long heapBytes(byte[] key) {
    return CHANGE_OVERHEAD_BYTES + (long) key.length;
  }

  /** Null if there is no pack that serves the reader. */
  @Nullable Contents contentsFor(SnapshotRows reader) {
    Pack current;
    List<byte[]> keys;
    synchronized (this) {
      current = pack;
      keys = List.copyOf(changes.keySet());
    }
    return current != null && current.serves(reader) ? new Contents(current, keys) : null;
  }

  /** Counts lookups of changed keys. Returns true once they have cost as much as a new pack. */
  synchronized boolean isWorthReplacing(Contents contents) {
    lookups += contents.changedKeys.size();
    return lookups * ROWS_PER_LOOKUP > contents.pack.rows;
  }

  /** The columns of the current pack, whomever it serves. */
  synchronized Set<Integer> cachedColumns() {
    return pack == null ? Set.of() : Set.copyOf(pack.chunks.keySet());
  }

  /** Whether the reader's rows can become the pack. */
  synchronized boolean accepts(SnapshotRows reader) {
    EngineTransaction transaction = reader.transaction();
    return !ended
        && reader.snapshot() >= oldestSnapshot
        && !transaction.readsUncommitted()
        && LongStream.of(unwatched).noneMatch(writer -> writer == transaction.id());
  }

  /** Begins a pack without columns for the rows of a reader that it {@link #accepts}. */
  synchronized Pack replacePack(SnapshotRows reader, int rows) {
    EngineTransaction transaction = reader.transaction();
    LongPredicate included =
        writer -> writer != transaction.id() && transaction.visible(writer, reader.snapshot());
    removeChanges(included);
    unwatched = LongStream.of(unwatched).filter(included.negate()).toArray();
    oldestSnapshot = reader.snapshot();
    lookups = 0;
    pack = new Pack(reader.snapshot(), unwatched, rows, new ConcurrentHashMap<>());
    return pack;
  }

  private void removeChanges(LongPredicate writers) {
    changes
        .entrySet()
        .removeIf(change -> {
          boolean removes = LongStream.of(change.getValue()).allMatch(writers);
          if (removes) {
            count(-heapBytes(change.getKey()));
          }
          return removes;
        });
  }

  synchronized void refused(int[] columns) {
    refusedColumns = columns;
  }

  synchronized boolean wasRefused(int[] columns) {
    return Arrays.equals(refusedColumns, columns);
  }

  synchronized @Nullable Pack pack() {
    return pack;
  }

  /** Call it before the range stops receiving changes. */
  synchronized void end() {
    ended = true;
    pack = null;
    removeChanges(_ -> true);
  }
}
