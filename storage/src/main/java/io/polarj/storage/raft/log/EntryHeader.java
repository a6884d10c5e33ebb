package io.polarj.storage.raft.log;

import io.polarj.storage.raft.RequestId;

/**
 * A log entry without its payload.
 *
 * @param index the position in the log, from 1
 * @param segment the term of the leader that created the entry
 * @param ballot the term of the leader that last wrote it to this replica; at least {@code segment}
 * @param epoch the writer's fencing epoch
 * @param offset the first byte written in the chunk
 * @param length the bytes written or discarded; 0 for other kinds
 * @param conflicts bit k is set if the entry overlaps the one at {@code index - 1 - k} in its
 *     segment
 * @param lookBehind the number of predecessors that {@code conflicts} covers, 0 to 64
 * @param crc CRC32C of the payload
 * @param era the number of the newest earlier snapshot plus one; 0 for entries without an era
 * @param argument the snapshot that is deleted or restored, the size of a patch, or 0
 */
public record EntryHeader(
    long index,
    long segment,
    long ballot,
    EntryKind kind,
    RequestId request,
    long epoch,
    long offset,
    int length,
    long conflicts,
    int lookBehind,
    int crc,
    int era,
    int argument) {

  public static EntryHeader noop(long index, long segment, long ballot) {
    return new EntryHeader(
        index, segment, ballot, EntryKind.NOOP, RequestId.NONE, 0, 0, 0, 0, 0, 0, 0, 0);
  }

  public EntryHeader withBallot(long newBallot) {
    return new EntryHeader(
        index,
        segment,
        newBallot,
        kind,
        request,
        epoch,
        offset,
        length,
        conflicts,
        lookBehind,
        crc,
        era,
        argument);
  }

  public EntryHeader withConflicts(long bits, int reach) {
    return new EntryHeader(
        index, segment, ballot, kind, request, epoch, offset, length, bits, reach, crc, era,
        argument);
  }

  public int payloadBytes() {
    return switch (kind) {
      case DISCARD -> 0;
      case PATCH -> argument;
      default -> length;
    };
  }

  /** The snapshot that is deleted or restored, otherwise 0. */
  public int snapshot() {
    return kind == EntryKind.PATCH ? 0 : argument;
  }

  /** Whether the result depends on the order in which the two entries are applied. */
  public boolean conflictsWith(EntryHeader other) {
    if (kind == EntryKind.NOOP || other.kind == EntryKind.NOOP) {
      return false;
    }
    if (kind == EntryKind.FENCE || other.kind == EntryKind.FENCE) {
      return true;
    }
    if (era != other.era || kind.isSnapshotOperation() || other.kind.isSnapshotOperation()) {
      return true; // a snapshot separates them
    }
    return overlaps(other.offset, other.length);
  }

  public boolean overlaps(long otherOffset, long otherLength) {
    return kind.isSnapshotOperation()
        || (kind.changesBytes()
            && offset < otherOffset + otherLength
            && otherOffset < offset + length);
  }
}
