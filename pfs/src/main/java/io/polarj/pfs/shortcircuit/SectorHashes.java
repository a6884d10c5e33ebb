package io.polarj.pfs.shortcircuit;

import static io.polarj.storage.protocol.StorageLimits.BLOCK_BYTES;
import static io.polarj.storage.protocol.StorageLimits.SECTOR_BYTES;

import io.polarj.platform.memory.SparseMemory;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The hashes of the sectors that a volume's only writer has written or read. Blocks that are a
 * table's length apart share a record, and displace each other. Thread-safe.
 *
 * <p>INV-SHORT-1: a sector has a hash only while no write of it is in flight, and it is that of the
 * content which storage would return.
 */
@NullMarked
final class SectorHashes {
  private static final int SECTORS = BLOCK_BYTES / SECTOR_BYTES;
  private static final long UNKNOWN = 0;

  /** A record has its block's number plus one, and then the hash of each sector. */
  private static final int OWNER = 0;

  private static final int RECORD_BYTES = (1 + SECTORS) * Long.BYTES;

  /** A request to storage. */
  static final class Transfer {
    private final boolean write;
    private final long first;
    private final long end;

    /** Whether it ran concurrently with an overlapping one, and one of them wrote. */
    private boolean raced;

    private Transfer(boolean write, long offset, long bytes) {
      this.write = write;
      this.first = offset / SECTOR_BYTES;
      this.end = first + bytes / SECTOR_BYTES;
    }
  }

  private final SparseMemory records = new SparseMemory(RECORD_BYTES);
  private final int capacity;
  private final List<Transfer> inFlight = new ArrayList<>();

  /** A failed write may take effect after a later read, but not after a later write (S7). */
  private boolean trustsReads = true;

  SectorHashes(long coveredBytes) {
    this.capacity = Math.clamp(coveredBytes / BLOCK_BYTES, 1, Integer.MAX_VALUE);
  }

  /** Call it before the request starts. A discard counts as a write. */
  synchronized Transfer begin(boolean write, long offset, long bytes) {
    Transfer transfer = new Transfer(write, offset, bytes);
    for (Transfer other : inFlight) {
      if ((write || other.write) && other.first < transfer.end && transfer.first < other.end) {
        other.raced = true;
        transfer.raced = true;
      }
    }
    inFlight.add(transfer);
    if (write) {
      forget(transfer.first, transfer.end);
    }
    return transfer;
  }

  /** Call it before the request completes, with the hashes of its sectors or with none. */
  synchronized void succeeded(Transfer transfer, long[] hashes) {
    inFlight.remove(transfer);
    if (!transfer.raced && (transfer.write || trustsReads)) {
      for (int i = 0; i < hashes.length; i++) {
        put(transfer.first + i, hashes[i]);
      }
    }
  }

  synchronized void failed(Transfer transfer) {
    inFlight.remove(transfer);
    trustsReads &= !transfer.write;
  }

  /** Whether every sector of the range has a hash. */
  synchronized boolean covers(long offset, long bytes) {
    for (long at = offset; at < offset + bytes; at += SECTOR_BYTES) {
      if (get(at / SECTOR_BYTES) == UNKNOWN) {
        return false;
      }
    }
    return true;
  }

  /** Whether sectors with these hashes are the current content at the offset. */
  synchronized boolean matches(long offset, long[] hashes) {
    for (int i = 0; i < hashes.length; i++) {
      if (hashes[i] == UNKNOWN || get(offset / SECTOR_BYTES + i) != hashes[i]) {
        return false;
      }
    }
    return true;
  }

  private long get(long sector) {
    return owns(sector) ? records.getLong(record(sector), field(sector)) : UNKNOWN;
  }

  private void put(long sector, long hash) {
    int record = record(sector);
    if (!owns(sector)) {
      records.putLong(record, OWNER, sector / SECTORS + 1);
      for (int other = 0; other < SECTORS; other++) {
        records.putLong(record, field(other), UNKNOWN);
      }
    }
    records.putLong(record, field(sector), hash);
  }

  private void forget(long first, long end) {
    if (end - first >= (long) capacity * SECTORS) {
      records.clear();
      return;
    }
    for (long sector = first; sector < end; sector++) {
      if (owns(sector)) {
        records.putLong(record(sector), field(sector), UNKNOWN);
      }
    }
  }

  private boolean owns(long sector) {
    return records.getLong(record(sector), OWNER) == sector / SECTORS + 1;
  }

  private int record(long sector) {
    return (int) (sector / SECTORS % capacity);
  }

  private static int field(long sector) {
    return (1 + (int) (sector % SECTORS)) * Long.BYTES;
  }
}
