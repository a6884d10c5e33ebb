package io.polarj.storage.store;

import io.polarj.storage.block.ChunkBlocks;
import io.polarj.storage.protocol.CreateChunk;
import io.polarj.storage.protocol.SnapshotName;
import io.polarj.storage.raft.log.AppliedEntries;
import io.polarj.storage.raft.log.LogEntry;
import io.polarj.storage.raft.log.RaftLog;
import io.polarj.storage.raft.log.RecoveredLog;
import io.polarj.storage.raft.log.Snapshot;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** One chunk replica on this disk. */
public final class DiskReplica {
  private ReplicaInfo info;
  private CreateChunk.Origin origin = CreateChunk.Origin.NONE;
  private final DiskLog log;
  private final ChunkBlocks blocks;
  private final LogSpace space;

  DiskReplica(ReplicaInfo info, DiskLog log, ChunkBlocks blocks, LogSpace space) {
    this.info = info;
    this.log = log;
    this.blocks = blocks;
    this.space = space;
  }

  public ReplicaInfo info() {
    return info;
  }

  /** The parent's snapshot, if this is a clone that has not been detached. */
  public CreateChunk.Origin origin() {
    return origin;
  }

  void clonedFrom(DiskReplica parent) {
    origin = new CreateChunk.Origin(parent.info.chunk(), info.originSnapshot());
    blocks.clonedFrom(parent.blocks, info.originSnapshot());
    log.recover(
        log.hardState(), Snapshot.OF_CLONE, log.applied()); // a checkpoint may override this
  }

  /** Drops the origin from the stored metadata. The DETACH record makes that durable. */
  void disownOrigin() {
    info = info.detached();
  }

  void named(List<SnapshotName> names) {
    info = info.named(names);
  }

  /** Releases the parent, once the DETACH record is durable. */
  void detached() {
    disownOrigin();
    origin = CreateChunk.Origin.NONE;
    blocks.leaveParent();
  }

  public RaftLog log() {
    return log;
  }

  public ChunkBlocks blocks() {
    return blocks;
  }

  /**
   * The index up to which to trim when the WAL is filling up. Every replica, even an idle one, must
   * drop its entries in the older part so that the WAL can be truncated there.
   */
  public long reclaimableIndex() {
    return log.lastIndexBelow(space.retainFrom());
  }

  /**
   * The device offset of some entry's payload that is not in the WAL's last batch, or -1. For tests
   * that corrupt it.
   */
  public long placeOfLoggedPayload() {
    return log.placeOfPayload();
  }

  /** Log entries whose payload is damaged and not replaced yet. */
  public int damagedEntries() {
    return log.damagedEntries();
  }

  /** Sets the source of lost payloads, and starts to fetch those already known to be lost. */
  public void onLostEntries(LostEntries source) {
    log.onLost(source);
    log.fetchLost();
  }

  /** Reads a log entry from this disk. Yields null if it is absent or damaged. */
  public void readEntry(long index, Consumer<LogEntry> done) {
    log.readHere(index, (entry, error) -> done.accept(entry));
  }

  /** The log entries that write all of the range, the newest first. */
  public List<Long> entriesOver(long offset, int length) {
    return log.entriesOver(offset, length);
  }

  /**
   * Sets the source of the applied entries that each checkpoint records. They are not reapplied
   * after a restart.
   */
  public void onCheckpoint(Supplier<AppliedEntries> applied) {
    log.onCheckpoint(applied);
  }

  /** The recovered log, from which the replica starts. */
  public RecoveredLog recovered() {
    return log.recovered();
  }

  DiskLog diskLog() {
    return log;
  }
}
