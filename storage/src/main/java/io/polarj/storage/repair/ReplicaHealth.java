package io.polarj.storage.repair;

import io.polarj.storage.block.ChunkBlocks;
import io.polarj.storage.block.ChunkSectors;
import io.polarj.storage.disk.DiskGeometry;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.raft.replica.RaftReplica;
import io.polarj.storage.store.DiskReplica;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The repair state of a local replica: its known damage and the reads waiting on it. Confined to
 * one event loop.
 */
final class ReplicaHealth {
  final DiskReplica stored;
  final RaftReplica raft;
  final TreeMap<Long, SectorRepair> repairs = new TreeMap<>();
  final List<EntryRepair> entryRepairs = new ArrayList<>();
  final List<Waiter> waiters = new ArrayList<>();
  long damaged;
  long repaired;

  /** Repaired sectors that are in memory only. They count as open until they are durable. */
  int unsynced;

  long scrubbed;
  long passes;

  /** Whether a comparison with the other members is in progress. */
  boolean comparing;

  /** Whether another comparison is scheduled, because blocks differ. */
  boolean comparesAgain;

  final Differences differences = new Differences();

  /** Waits until a range of blocks has no known damage. */
  static final class Waiter {
    final int firstBlock;
    final int lastBlock;
    final Runnable healed;

    Waiter(int firstBlock, int lastBlock, Runnable healed) {
      this.firstBlock = firstBlock;
      this.lastBlock = lastBlock;
      this.healed = healed;
    }
  }

  ReplicaHealth(DiskReplica stored, RaftReplica raft) {
    this.stored = stored;
    this.raft = raft;
  }

  ChunkId chunk() {
    return stored.info().chunk();
  }

  ChunkBlocks blocks() {
    return stored.blocks();
  }

  ChunkSectors sectors() {
    return stored.blocks().sectors();
  }

  /** The number of sectors and log entries that are currently known to be damaged. */
  int open() {
    return unsynced
        + entryRepairs.size()
        + repairs.values().stream().mapToInt(SectorRepair::open).sum();
  }

  boolean intact(int firstBlock, int lastBlock) {
    return of(firstBlock, lastBlock).isEmpty();
  }

  /** The repairs of the blocks, in all snapshots. */
  NavigableMap<Long, SectorRepair> of(int firstBlock, int lastBlock) {
    return repairs.subMap(key(firstBlock, 0), true, key(lastBlock, Integer.MAX_VALUE), true);
  }

  static long key(int block, int snapshot) {
    return (long) block << 32 | snapshot;
  }

  /** An upper bound on the indexes applied to the block. */
  long appliedThrough(int block) {
    return raft.appliedThrough((long) block * DiskGeometry.BLOCK_BYTES, DiskGeometry.BLOCK_BYTES);
  }

  /** Stops all repairs. */
  void close() {
    List.copyOf(repairs.values()).forEach(SectorRepair::close);
    entryRepairs.forEach(EntryRepair::close);
  }

  /** Runs the waiters whose blocks are intact. */
  void release() {
    List<Waiter> ready = new ArrayList<>();
    for (Iterator<Waiter> it = waiters.iterator(); it.hasNext(); ) {
      Waiter waiter = it.next();
      if (intact(waiter.firstBlock, waiter.lastBlock)) {
        it.remove();
        ready.add(waiter);
      }
    }
    ready.forEach(waiter -> waiter.healed.run());
  }
}
