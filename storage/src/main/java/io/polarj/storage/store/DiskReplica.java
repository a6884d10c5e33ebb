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

  /** What it is a clone of and still reads. */
  public CreateChunk.Origin origin() {
    return origin;
  }

  void clonedFrom(DiskReplica parent) {
    origin = new CreateChunk.Origin(parent.info.chunk(), info.originSnapshot());
    blocks.clonedFrom(parent.blocks, info.originSnapshot());
    log.recover(log.hardState(), Snapshot.OF_CLONE, log.applied()); // a checkpoint may know better
  }

  /** Says of itself that it has all its blocks; true as soon as the log says so too. */
  void disownOrigin() {
    info = info.detached();
  }

  void named(List<SnapshotName> names) {
    info = info.named(names);
  }

  /** It has all its blocks itself, durably. */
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
   * Up to which index the log should be trimmed when it is crowded: every replica gives up what
   * stands in the older part, an idle one too, so that the log can be cut there.
   */
  public long trimmableForRoom() {
    return log.lastIndexBelow(space.retainFrom());
  }

  /**
   * Where on the log's device the payload of some entry stands, or -1: damage there is no torn end
   * of the log. For tests that do the damage.
   */
  public long placeOfLoggedPayload() {
    return log.placeOfPayload();
  }

  /** Log entries whose payload is damaged and not replaced yet. */
  public int damagedEntries() {
    return log.damagedEntries();
  }

  /** Where lost entries come from; those already known to be lost are fetched at once. */
  public void onLostEntries(LostEntries source) {
    log.onLost(source);
    log.fetchLost();
  }

  /** Reads a log entry as far as this disk has it; null when it does not. */
  public void readEntry(long index, Consumer<LogEntry> done) {
    log.readHere(index, (entry, error) -> done.accept(entry));
  }

  /** The log entries that write all of the range, the newest first. */
  public List<Long> entriesOver(long offset, int length) {
    return log.entriesOver(offset, length);
  }

  /**
   * Every checkpoint asks which entries the blocks hold at its moment, and remembers them with the
   * blocks: these are not applied again after a start.
   */
  public void onCheckpoint(Supplier<AppliedEntries> applied) {
    log.onCheckpoint(applied);
  }

  /** What the log holds; for the replica's start. */
  public RecoveredLog recovered() {
    return log.recovered();
  }

  DiskLog diskLog() {
    return log;
  }
}
