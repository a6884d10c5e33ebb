package io.polarj.engine.redo;

import io.polarj.engine.redo.OutOfSpaceState.WriteKind;
import io.polarj.pfs.file.PolarFile;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/**
 * Keeps redo writable on full disks under a snapshot, where even an overwrite needs a new block.
 * The disks grant their emergency blocks to small writes, so a refused write is repeated in pieces.
 * New work is refused meanwhile, which leaves those blocks to commits, DROP and TRUNCATE.
 *
 * <p>Small commits would use up the emergency blocks without any error. A larger write of zeros
 * beyond the end of the log therefore probes the disks, unless large redo writes have done so. The
 * same probe ends the state. Used by one thread at a time, except for {@link #nearlyUsedUp}.
 */
final class EmergencyRedo {
  /** The most redo that is written before full disks are noticed. */
  static final int PROBE_INTERVAL_BYTES = 512 << 10;

  /** The redo that rollbacks and other work in progress may add once the disks are full. */
  private static final int WORK_IN_PROGRESS_BYTES = 1 << 20;

  private static final int DISK_BLOCK_BYTES = 64 << 10;
  private static final int PIECE_BYTES = PolarFile.MAX_EMERGENCY_WRITE_BYTES;
  private static final MemorySegment PROBE =
      Arena.global().allocate(PIECE_BYTES + RedoFormat.BLOCK_BYTES, RedoFormat.BLOCK_BYTES);
  private static final long NEVER = Long.MAX_VALUE;

  private final OutOfSpaceState state;
  private final long fileBytes;
  private long probedLsn;
  private volatile long fullSinceLsn = NEVER;

  EmergencyRedo(OutOfSpaceState state, long fileBytes, long startLsn) {
    this.state = state;
    this.fileBytes = fileBytes;
    this.probedLsn = startLsn;
  }

  boolean active() {
    return fullSinceLsn != NEVER;
  }

  /** Whether work in progress must stop at this LSN. Thread-safe. */
  boolean nearlyUsedUp(long lsn) {
    return lsn - fullSinceLsn > WORK_IN_PROGRESS_BYTES;
  }

  /** Whether the redo at this LSN must go through {@link #write}. */
  boolean needsProbe(long lsn) {
    return active() || lsn - probedLsn >= PROBE_INTERVAL_BYTES;
  }

  /** Writes whole redo blocks, the first of which begins at the LSN. No write may be in flight. */
  void write(PolarFile file, long lsn, MemorySegment blocks) throws IOException {
    if (needsProbe(lsn)) {
      probe(file, lsn);
    }
    long offset = lsn % fileBytes;
    long bytes = blocks.byteSize();
    try {
      file.write(offset, blocks);
      recordWrite(lsn, bytes);
    } catch (IOException e) {
      if (bytes <= PIECE_BYTES) {
        throw e;
      }
      activate(lsn, e);
      for (long at = 0; at < bytes; at += PIECE_BYTES) {
        file.write(offset + at, blocks.asSlice(at, Math.min(PIECE_BYTES, bytes - at)));
      }
    }
  }

  /** A large write that reaches a new disk block serves as a probe. */
  void recordWrite(long lsn, long bytes) {
    if (bytes > PIECE_BYTES && lsn % fileBytes % DISK_BLOCK_BYTES + bytes > DISK_BLOCK_BYTES) {
      probedLsn = lsn + bytes;
    }
  }

  /**
   * Probes one disk block ahead of the LSN, whose block is the last with durable redo. At the end
   * of the file, it assumes free space until a probe in the next file.
   */
  void probe(PolarFile file, long lsn) throws IOException {
    long offset = lsn % fileBytes + DISK_BLOCK_BYTES;
    if (offset + PROBE.byteSize() <= fileBytes) {
      try {
        file.write(offset, PROBE);
      } catch (IOException e) {
        activate(lsn, e);
        return;
      }
      probedLsn = lsn;
    }
    fullSinceLsn = NEVER;
    state.ended(WriteKind.EMERGENCY_REDO);
  }

  /** Rethrows any error other than ENOSPC. */
  private void activate(long lsn, IOException error) throws IOException {
    String cause = OutOfSpaceState.outOfSpaceMessage(error);
    if (cause == null) {
      throw error;
    }
    if (!active()) {
      fullSinceLsn = lsn;
      state.refuse(
          WriteKind.EMERGENCY_REDO,
          cause + ". Drop or truncate tables, remove snapshots and branches, or add disks");
    }
  }
}
