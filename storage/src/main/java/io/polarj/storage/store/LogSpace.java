package io.polarj.storage.store;

import io.polarj.storage.raft.log.EntryHeader;
import io.polarj.storage.wal.Wal;

/**
 * Admission control for the WAL. All space except that of live entries, which some replica retains,
 * can be reclaimed. Live entries are therefore bounded too. Each class of writer has a higher limit
 * than those that must not block it:
 *
 * <pre>
 * a client's new write              used ≤ 12/16, live ≤ 10/16
 * an entry on a follower            used ≤ 13/16, live ≤ 10/16
 * a follower's lowest missing entry used ≤ 14/16 (later ones need it to be applied and trimmed)
 * moved entries                     half of the free space
 * replica state                     the rest
 * </pre>
 *
 * <p>Reclamation (trimming, checkpoints and moving) starts at 8/16 used or 6/16 live, so that even
 * the largest record, which takes 4/16, fits afterwards. Confined to one event loop.
 */
final class LogSpace {
  private Wal wal;
  private long live;

  void open(Wal openedWal) {
    wal = openedWal;
  }

  void add(EntryHeader header) {
    live += bytes(header);
  }

  void remove(EntryHeader header) {
    live -= bytes(header);
  }

  /** The size of the entries that replicas retain. */
  long live() {
    return live;
  }

  /** The space available to client writes. Negative if reclamation is lagging. */
  long clientSpace() {
    return Math.min(sixteenths(12) - wal.used(), sixteenths(10) - live);
  }

  boolean admits(EntryHeader header, boolean lacking) {
    long cost = Wal.worstCost(StoreCodec.ENTRY_HEAD_BYTES, header.payloadBytes());
    if (lacking) {
      return wal.used() + cost <= sixteenths(14);
    }
    return wal.used() + cost <= sixteenths(13) && live + cost <= sixteenths(10);
  }

  /** Whether entries should be trimmed. */
  boolean underPressure() {
    return wal.used() > sixteenths(8) || live > sixteenths(6);
  }

  /** Whether live entries are about to block clients, or block a write of this size. */
  boolean pinned(long neededBytes) {
    return live + Math.max(neededBytes, sixteenths(2)) > sixteenths(10);
  }

  /** Whether a checkpoint would free a substantial part of the WAL. */
  boolean worthTruncating() {
    return wal.used() > sixteenths(8) && wal.used() - live > sixteenths(2);
  }

  /** Whether every checkpoint must also move old entries. */
  boolean tight() {
    return wal.used() > sixteenths(10) && wal.used() - live > sixteenths(2);
  }

  /** Entries above this position are retained for followers that lag slightly. */
  long retainFrom() {
    return wal.end() - sixteenths(4);
  }

  private long sixteenths(int count) {
    return wal.capacity() / 16 * count;
  }

  private static long bytes(EntryHeader header) {
    return (long) header.payloadBytes() + StoreCodec.ENTRY_HEAD_BYTES + 48;
  }
}
