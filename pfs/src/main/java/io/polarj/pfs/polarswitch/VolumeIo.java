package io.polarj.pfs.polarswitch;

import io.polarj.pfs.file.SectorSet;
import io.polarj.platform.disk.IoCallback;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.SectorPatch;
import io.polarj.storage.protocol.StorageLimits;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;

/** A read, write or discard on the volume, split into pieces. The callback is invoked once. */
final class VolumeIo {
  private static final long MAX_DISCARD_BYTES = 1L << 30;

  /** True for writes and discards. */
  final boolean write;

  /** The number from the {@link WriteTicket}, or 0 if the lanes assign sequence numbers. */
  final long number;

  final long offset;
  final long deadlineNanos;
  final List<Piece> pieces = new ArrayList<>(1);

  /** The host whose followers may serve this read, or null if only leaders may. */
  String preferredHost;

  private final IoCallback done;
  private final boolean discard;
  private int open;
  private boolean ended;

  VolumeIo(
      boolean write,
      long number,
      long offset,
      MemorySegment memory,
      long volume,
      long chunkBytes,
      long deadlineNanos,
      IoCallback done) {
    this.write = write;
    this.number = number;
    this.discard = false;
    this.offset = offset;
    this.deadlineNanos = deadlineNanos;
    this.done = done;
    int max = write ? StorageLimits.MAX_WRITE_BYTES : StorageLimits.MAX_READ_BYTES;
    long at = 0;
    while (at < memory.byteSize()) {
      long position = offset + at;
      long inChunk = position % chunkBytes;
      long length = Math.min(Math.min(memory.byteSize() - at, chunkBytes - inChunk), max);
      ChunkId chunk = new ChunkId(volume, (int) (position / chunkBytes));
      pieces.add(new Piece(this, chunk, inChunk, memory.asSlice(at, length)));
      at += length;
    }
    open = pieces.size();
  }

  /** Creates a discard of the whole blocks in the range, split by chunk. It may have no pieces. */
  VolumeIo(
      long number,
      long offset,
      long bytes,
      long volume,
      long chunkBytes,
      long deadlineNanos,
      IoCallback done) {
    this.write = true;
    this.number = number;
    this.discard = true;
    this.offset = offset;
    this.deadlineNanos = deadlineNanos;
    this.done = done;
    long unit = StorageLimits.BLOCK_BYTES;
    long end = offset + bytes;
    long at = offset;
    while (at < end) {
      long chunkStart = at / chunkBytes * chunkBytes;
      long next = Math.min(end, chunkStart + chunkBytes);
      long from = (at - chunkStart + unit - 1) / unit * unit;
      long length = (next - chunkStart) / unit * unit - from;
      ChunkId chunk = new ChunkId(volume, (int) (chunkStart / chunkBytes));
      for (long max; length > 0; from += max, length -= max) {
        max = Math.min(length, MAX_DISCARD_BYTES);
        pieces.add(new Piece(this, chunk, from, (int) max));
      }
      at = next;
    }
    open = pieces.size();
  }

  /**
   * Splits a large write at the blocks' boundaries, so that other volumes' commits can pass between
   * the pieces. Aligned pages stay atomic (S3). A ticket has only one sequence number per chunk.
   */
  void splitIntoBlocks() {
    if (!write || discard || number != 0) {
      return;
    }
    int block = StorageLimits.BLOCK_BYTES;
    List<Piece> whole = List.copyOf(pieces);
    pieces.clear();
    for (Piece piece : whole) {
      if (piece.patch != null || piece.length() <= block) {
        pieces.add(piece);
        continue;
      }
      for (long at = 0, length; at < piece.length(); at += length) {
        length = Math.min(piece.length() - at, block - (piece.offset + at) % block);
        pieces.add(
            new Piece(this, piece.chunk, piece.offset + at, piece.memory.asSlice(at, length)));
      }
    }
    open = pieces.size();
  }

  /** Gives each piece of a write a patch, where that is shorter. */
  void encodePatches(SectorSet unchanged) {
    long at = 0;
    for (Piece piece : pieces) {
      piece.patch =
          SectorPatch.encode(
              piece.memory.asByteBuffer(), unchanged.slice(at, piece.length()).toBitSet());
      at += piece.length();
    }
  }

  /**
   * Whether this write is known to come later in the log wherever they overlap. Both have
   * succeeded.
   */
  boolean follows(VolumeIo other) {
    for (Piece mine : pieces) {
      for (Piece theirs : other.pieces) {
        if (mine.overlaps(theirs) && (theirs.logIndex == 0 || mine.logIndex <= theirs.logIndex)) {
          return false;
        }
      }
    }
    return true;
  }

  boolean ended() {
    return ended;
  }

  /** Returns whether this was the last outstanding piece. */
  boolean pieceDone() {
    open--;
    return open == 0;
  }

  void end(IOException error) {
    ended = true;
    done.completed(error);
  }

  String describe() {
    return (discard ? "discard" : write ? "write" : "read") + " at " + offset;
  }
}
