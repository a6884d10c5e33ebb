package io.polarj.storage.raft.apply;

import io.polarj.platform.memory.SparseMemory;
import io.polarj.storage.protocol.StorageLimits;
import io.polarj.storage.raft.log.EntryHeader;
import io.polarj.storage.raft.log.EntryKind;
import io.polarj.storage.raft.log.Journal;
import java.util.BitSet;

/**
 * Records the last entry that changed each block, so that a full copy can skip blocks that its
 * receiver already has. It is kept in memory only, and does not cover entries that were trimmed
 * before the restart or that arrived in a full copy.
 *
 * <p>INV-RAFT-12: if a block is not in {@link #above} an index, no entry above that index has been
 * applied to it here. A replica that has applied everything up to that index therefore has the same
 * block, except for entries that this replica has not applied either.
 */
public final class LastChanges {
  private static final int BLOCK_BYTES = StorageLimits.BLOCK_BYTES;

  /** Blocks per part (64 MiB of the chunk). */
  private static final int PART = 1024;

  private final int blocks;

  /** For each part, the newest entry that changed all its blocks. Empty until the first change. */
  private long[] lastOfAll = {};

  /** For each block, the newest entry that changed it but not its whole part. */
  private final SparseMemory last = new SparseMemory(Long.BYTES);

  /** The parts that have a block in {@code last}. */
  private final BitSet partlyChanged = new BitSet();

  /** All entries above this index that were applied here are recorded. */
  private long knownAbove;

  LastChanges(long chunkBytes, Journal journal) {
    this.blocks = Math.toIntExact((chunkBytes + BLOCK_BYTES - 1) / BLOCK_BYTES);
    this.knownAbove = journal.snapshot().index();
    for (long i = knownAbove + 1; i <= journal.last(); i++) {
      if (journal.slot(i) != null) { // it may have been applied before the restart
        changing(journal.slot(i).header);
      }
    }
  }

  /** Must be called before the entry changes the blocks. Entries may come in any order. */
  void changing(EntryHeader entry) {
    if (entry.kind() == EntryKind.RESTORE) {
      changing(0, blocks, entry.index());
    } else if (entry.length() > 0) {
      int last = (int) ((entry.offset() + entry.length() - 1) / BLOCK_BYTES);
      changing((int) (entry.offset() / BLOCK_BYTES), last + 1, entry.index());
    }
  }

  private void changing(int from, int end, long index) {
    if (lastOfAll.length == 0) {
      lastOfAll = new long[Math.ceilDiv(blocks, PART)];
    }
    int at = from;
    while (at < end) {
      int part = at / PART;
      int partEnd = Math.min((part + 1) * PART, blocks);
      if (at == part * PART && end >= partEnd) {
        lastOfAll[part] = Math.max(lastOfAll[part], index);
      } else {
        changing(part, at, Math.min(end, partEnd), index);
      }
      at = partEnd;
    }
  }

  private void changing(int part, int from, int end, long index) {
    partlyChanged.set(part);
    for (int block = from; block < end; block++) {
      last.putLong(block, 0, Math.max(last.getLong(block, 0), index));
    }
  }

  /** Records that a full copy has replaced the entries up to the index. */
  void copied(long index) {
    knownAbove = Math.max(knownAbove, index);
  }

  /** Returns the blocks changed by entries above the index, or null if they are unknown. */
  public BitSet above(long index) {
    if (index < knownAbove) {
      return null;
    }
    BitSet changed = new BitSet();
    for (int part = 0; part < lastOfAll.length; part++) {
      int first = part * PART;
      if (lastOfAll[part] > index) {
        changed.set(first, Math.min(first + PART, blocks));
      } else if (partlyChanged.get(part)) {
        for (int at = 0; at < PART; at++) {
          changed.set(first + at, last.getLong(first + at, 0) > index);
        }
      }
    }
    return changed;
  }
}
