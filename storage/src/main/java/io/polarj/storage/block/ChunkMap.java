package io.polarj.storage.block;

import io.polarj.storage.disk.DiskGeometry;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.raft.InjectedBug;
import io.polarj.storage.raft.apply.Era;
import io.polarj.storage.raft.log.SnapshotSet;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.TreeMap;

/**
 * Which block of the disk shows which block of one chunk, in whatever era: a version of its own
 * ({@link VersionMap}), or of a clone, where it has none, the one that its parent's snapshot shows.
 *
 * <p>Gives versions their places, takes back what nobody sees any more, and knows whom damage is to
 * be told. One loop only.
 */
final class ChunkMap {
  /** Every sector of a block. */
  static final int ALL_SECTORS = (1 << DiskGeometry.SECTORS_PER_BLOCK) - 1;

  private final ChunkBlocks.Shared disk;
  private final long replica;
  private final ChunkId chunk;
  private final VersionMap versions;
  private final BlockCopies copies;
  private final TreeMap<Integer, Integer> spares = new TreeMap<>();
  private ChunkBlocks.DamageListener damage = (block, snapshot, sectors) -> {};
  private long corruptSectors;
  private ChunkMap parent;
  private int parentSnapshot;
  private boolean sweeping;
  private boolean sweepAgain;
  private boolean gone;

  ChunkMap(ChunkBlocks.Shared disk, long replica, ChunkId chunk, int blocks) {
    this.disk = disk;
    this.replica = replica;
    this.chunk = chunk;
    this.versions =
        new VersionMap(
            disk.table(), blocks, disk.planted().contains(InjectedBug.SKIP_COPY_ON_WRITE));
    this.copies = new BlockCopies(disk, this::tellDamage, this::awaitSpace);
  }

  static int logical(long offset) {
    return (int) (offset / DiskGeometry.BLOCK_BYTES);
  }

  static int sector(long offset) {
    return (int) (offset % DiskGeometry.BLOCK_BYTES) / DiskGeometry.SECTOR_BYTES;
  }

  ChunkId chunk() {
    return chunk;
  }

  VersionMap versions() {
    return versions;
  }

  /** The blocks that get a new version now, and may not be changed meanwhile. */
  BlockCopies copies() {
    return copies;
  }

  /** Whether the replica was deleted. */
  boolean isGone() {
    return gone;
  }

  // ---- what is where

  /** The disk's block that shows the chunk's block in that era, or -1. */
  int source(int logical, int era) {
    int block = versions.at(logical, era);
    return block < 0 ? hidden(logical) : block;
  }

  /** What the parent's snapshot shows there, or -1. */
  int hidden(int logical) {
    return parent == null ? -1 : parent.source(logical, parentSnapshot);
  }

  /** Whether the block has a version that was born in that era. */
  boolean born(int logical, int era) {
    int block = versions.at(logical, era);
    return block >= 0 && disk.table().birth(block) == era;
  }

  // ---- a clone and its parent

  void cloneOf(ChunkMap source, int snapshot) {
    if (parent != null || source.versions.blockCount() != versions.blockCount()) {
      throw new IllegalStateException("chunk " + chunk + " is no clone of " + source.chunk);
    }
    parent = source;
    parentSnapshot = snapshot;
    source.versions.pin(snapshot);
  }

  void leaveParent() {
    ChunkMap former = parent;
    parent = null;
    former.versions.unpin(parentSnapshot);
    former.sweep();
  }

  /**
   * The parent's block that shows the chunk's block in some era which somebody may see, or -1 when
   * the chunk has versions of its own for all of them.
   */
  int borrowed(int logical) {
    int hidden = hidden(logical);
    boolean own = hidden < 0 || disk.table().writtenMask(hidden) == 0;
    return own || versions.wholePast(logical) ? -1 : hidden;
  }

  // ---- room for versions

  /** Whether a write of that era needs a place on the disk that is not set aside yet. */
  boolean lacksPlace(int logical, int era) {
    int block = versions.at(logical, era);
    boolean needed =
        block < 0
            ? !versions.overtaken(logical, era)
            : versions.splits(block, Era.of(era))
                || era > versions.snapshots().era() && disk.table().birth(block) < era;
    return needed && !spares.containsKey(logical);
  }

  /** Sets a place aside for the next version of the block. */
  void reserve(int logical) {
    spares.put(logical, disk.table().allocate(replica, logical, versions.snapshots().era()));
  }

  /** Gives back the places set aside for other blocks than these. */
  void unreserve(BitSet kept) {
    spares
        .entrySet()
        .removeIf(spare -> {
          boolean goes = !kept.get(spare.getKey());
          if (goes) {
            disk.table().release(spare.getValue());
          }
          return goes;
        });
  }

  private int allocate(int logical, int era) {
    Integer spare = spares.remove(logical);
    return spare != null ? spare : disk.table().allocate(replica, logical, era);
  }

  /** Puts an empty version of that era in the place of one, or of none (-1); -1 when full. */
  int place(int old, int logical, int era) {
    int fresh = allocate(logical, era);
    if (fresh >= 0) {
      versions.replace(old, fresh, era);
    }
    return fresh;
  }

  /** An empty version for all eras before the chunk's own ones, or -1 when the disk is full. */
  int placeBefore(int logical) {
    int fresh = allocate(logical, Era.FIRST.number());
    if (fresh >= 0) {
      versions.precede(fresh);
    }
    return fresh;
  }

  /** Runs the step again when the disk may have a free block. */
  void awaitSpace(Runnable step) {
    sweep(); // a restore ends versions all the time
    disk.room()
        .await(() -> {
          if (!gone) {
            step.run();
          }
        });
  }

  /** Gives back a block that is no version any more. */
  void retire(int block) {
    disk.dirty().forget(block, ALL_SECTORS);
    disk.table().retire(block);
  }

  void snapshots(SnapshotSet known) {
    versions.snapshots(known);
    sweep();
  }

  /** Gives back what nobody sees any more. To be called whenever that may have become more. */
  void sweep() {
    if (sweeping) {
      sweepAgain = true; // it may have passed what became free just now
    } else {
      sweeping = true;
      disk.loop().execute(() -> sweep(0));
    }
  }

  /** A few blocks at a time. */
  private void sweep(int from) {
    if (gone) {
      return;
    }
    List<Integer> found = new ArrayList<>();
    int next = versions.sweep(from, this::sweptLater, found);
    found.forEach(this::retire);
    if (next >= 0) {
      disk.loop().execute(() -> sweep(next));
    } else {
      sweeping = false;
      if (sweepAgain) {
        sweepAgain = false;
        sweep();
      }
    }
  }

  /** A version that is being copied can not go before that has ended. */
  private boolean sweptLater(int logical) {
    boolean busy = copies.busy(logical);
    if (busy) {
      copies.then(logical, this::sweep);
    }
    return busy;
  }

  /** Gives every block free. The replica's end must be durable before. */
  void releaseAll() {
    gone = true;
    copies.close();
    int count = versions.blockCount();
    for (int at = versions.next(0); at >= 0 && at < count; at = versions.next(at + 1)) {
      versions.versions(at).forEach(disk.dirty()::release);
    }
    spares.values().forEach(disk.dirty()::release);
    spares.clear();
    versions.clear();
    if (parent != null) {
      leaveParent();
    }
  }

  // ---- damage

  void onDamage(ChunkBlocks.DamageListener listener) {
    damage = listener;
  }

  long corruptSectors() {
    return corruptSectors;
  }

  /** Tells of the sectors that a reading found damaged, each to the chunk whose block it is. */
  void tellDamage(SectorReading reading) {
    for (SectorReading.Run run : reading.runs()) {
      if (run.wrong != 0) {
        damaged(run.block, run.wrong);
      }
    }
  }

  private void damaged(int block, int sectors) {
    if (disk.table().owner(block) == replica) {
      corruptSectors += Integer.bitCount(sectors);
      int seenBy = versions.seenBy(block);
      if (seenBy >= 0) {
        damage.damaged(disk.table().logical(block), seenBy, sectors);
      }
    } else if (parent != null) {
      parent.damaged(block, sectors);
    }
  }
}
