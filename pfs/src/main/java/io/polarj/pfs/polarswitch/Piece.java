package io.polarj.pfs.polarswitch;

import io.polarj.storage.protocol.ChunkId;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;

/**
 * The part of a request that is sent to one chunk in one message. Confined to the switch's loop.
 */
final class Piece {
  final VolumeIo io;
  final ChunkId chunk;
  final long offset;

  /** Null for a discard. */
  final MemorySegment memory;

  private final int length;

  /**
   * The sequence number of a write on its chunk, or the request ID of a read. 0 until first sent.
   */
  long id;

  /** The node it was last sent to. */
  int node;

  /** {@link Route#confirmations} when it was last sent. */
  long confirmations;

  /**
   * True while a reply is outstanding. Otherwise the piece is backing off until {@code dueNanos}.
   */
  boolean awaiting;

  /** The number of unanswered transmissions of a write. They may still be delivered. */
  int unanswered;

  /** The submission time. */
  long startNanos;

  /** The request's deadline, or an earlier one. */
  long deadlineNanos;

  long dueNanos;
  int attempts;
  int timeouts;
  int busyReplies;
  int hops;

  /** Whether a slow-request warning has been logged. */
  boolean warned;

  /** Included in the timeout error. */
  String lastFailure = "no replica answered";

  /** Whether its chunk returned data from before a restore that other chunks have completed. */
  boolean toBeRestored;

  /** The index in the list of pieces in flight, or -1. */
  int flightIndex = -1;

  /** The encoded patch that is sent instead of the memory, or null. */
  byte[] patch;

  /** Whether the read is waiting for a follower. */
  boolean atFollower;

  /** The position of a completed write in its chunk's log, or 0 if it is unknown. */
  long logIndex;

  private byte[] payload;

  Piece(VolumeIo io, ChunkId chunk, long offset, MemorySegment memory) {
    this.io = io;
    this.chunk = chunk;
    this.offset = offset;
    this.memory = memory;
    this.length = (int) memory.byteSize();
    this.deadlineNanos = io.deadlineNanos;
  }

  /** Creates a discard. */
  Piece(VolumeIo io, ChunkId chunk, long offset, int length) {
    this.io = io;
    this.chunk = chunk;
    this.offset = offset;
    this.memory = null;
    this.length = length;
    this.deadlineNanos = io.deadlineNanos;
  }

  /** Moves the deadline forward to {@code nanos} if that is earlier. */
  void endBy(long nanos) {
    if (nanos - deadlineNanos < 0) {
      deadlineNanos = nanos;
    }
  }

  boolean overlaps(Piece other) {
    return chunk.equals(other.chunk)
        && offset < other.offset + other.length
        && other.offset < offset + length;
  }

  boolean discards() {
    return memory == null;
  }

  int length() {
    return length;
  }

  /** Returns the write's data for a network that passes objects. Copied once for all attempts. */
  byte[] payload() {
    if (payload == null) {
      payload = memory.toArray(ValueLayout.JAVA_BYTE);
    }
    return payload;
  }

  void fill(byte[] bytes) {
    MemorySegment.copy(bytes, 0, memory, ValueLayout.JAVA_BYTE, 0, bytes.length);
  }
}
