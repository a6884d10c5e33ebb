package io.polarj.storage.chunkserver;

import io.polarj.storage.protocol.StorageLimits;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/**
 * Divides the last free blocks of a disk among its volumes. The disk holds back the same
 * <em>headroom</em> for each. The free blocks beyond that are <em>common</em>, and go to the volume
 * that asks first. Once they are gone, a volume spends its own headroom, and regains what it frees.
 *
 * <p>INV-SHARE-1: no permitted allocation reduces the headroom that another volume has left. The
 * size of a volume does not matter, so a large one is protected from a small one too.
 *
 * <p>If the free blocks do not cover the headroom, as when other files fill the host, all volumes
 * lose equally, and regain it when the blocks return. Nothing is stored: a new ledger divides the
 * free blocks equally. Confined to one event loop.
 */
@NullMarked
final class HeadroomLedger {
  /** All headroom together is at most this fraction of the disk. */
  private static final int DISK_FRACTION = 4;

  private static final long MAX_HEADROOM_BLOCKS = (32L << 30) / StorageLimits.BLOCK_BYTES;

  /** Has only positive values. */
  private final Map<Long, Long> spent = new TreeMap<>();

  private final Set<Long> volumes = new TreeSet<>();
  private long headroom;
  private long common;

  /** The headroom that the free blocks cover for a volume that has spent none. */
  private long level;

  /** Sets the volumes on the disk. */
  void volumes(Set<Long> present) {
    volumes.clear();
    volumes.addAll(present);
    spent.keySet().retainAll(present);
  }

  /** Records an allocation, or a release if the number is negative. */
  void record(long volume, int blocks) {
    long total = spent.getOrDefault(volume, 0L) + blocks;
    if (total > 0) {
      volumes.add(volume);
      spent.put(volume, total);
    } else {
      spent.remove(volume);
    }
  }

  /** Recomputes the shares. The queries below answer for the latest call. */
  void balance(long totalBlocks, long freeBlocks) {
    int count = Math.max(1, volumes.size());
    headroom = Math.min(totalBlocks / DISK_FRACTION / count, MAX_HEADROOM_BLOCKS);
    long missing = headroom * count - freeBlocks;
    common = Math.max(0, -missing);
    if (missing <= 0) {
      spent.clear();
      level = headroom;
    } else {
      forgiveDownTo(missing);
      level = levelFor(freeBlocks, count);
    }
  }

  /** What the volumes have spent beyond the missing blocks came from the common ones. */
  private void forgiveDownTo(long missing) {
    long excess = spent.values().stream().mapToLong(Long::longValue).sum() - missing;
    while (excess > 0) {
      long each = Math.max(1, excess / spent.size());
      for (Map.Entry<Long, Long> entry : spent.entrySet()) {
        long forgiven = Math.min(Math.min(each, excess), entry.getValue());
        entry.setValue(entry.getValue() - forgiven);
        excess -= forgiven;
      }
      spent.values().removeIf(blocks -> blocks == 0);
    }
  }

  /** Volumes that have spent more than the level get nothing, so they leave the division. */
  private long levelFor(long freeBlocks, int count) {
    long blocks = freeBlocks;
    int sharers = count - spent.size();
    for (long next : spent.values().stream().sorted().toList()) {
      if (next * sharers > blocks) {
        break;
      }
      blocks += next;
      sharers++;
    }
    return blocks / sharers;
  }

  long headroom() {
    return headroom;
  }

  long heldBack() {
    return headroom * volumes.size();
  }

  long common() {
    return common;
  }

  /** The blocks that the volume may allocate. */
  long allowance(long volume) {
    return common + Math.max(0, level - spent.getOrDefault(volume, 0L));
  }
}
