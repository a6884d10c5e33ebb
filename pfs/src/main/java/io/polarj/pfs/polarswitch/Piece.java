package io.polarj.pfs.polarswitch;

import io.polarj.storage.protocol.ChunkId;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;

/** The part of a request that one message to one chunk carries. Lives on the switch's loop. */
final class Piece {
  final VolumeIo io;
  final ChunkId chunk;
  final long offset;

  /** Null for a discard. */
  final MemorySegment memory;

  private final int length;

  /** A write's sequence on its chunk, or a read's request id; 0 until it is first sent. */
  long id;

  /** Whom it was last sent to. */
  int node;

  /** {@link Route#confirmations} when it was last sent. */
  long confirmations;

  /** Sent and not answered yet; otherwise it pauses until it is due. */
  boolean awaiting;

  /** Copies of a write that were sent and not answered: they may still arrive. */
  int unanswered;

  /** When it was asked for. */
  long begunNanos;

  /** When it fails: with its request, or sooner. */
  long deadlineNanos;

  long dueNanos;
  int attempts;
  int hops;

  /** The log has told that it takes long. */
  boolean told;

  /** For the error of a request that ran out of time. */
  String lastRefusal = "no replica answered";

  /** Whether its chunk had the content from before a restore that others have been through. */
  boolean toBeRestored;

  /** Its place among the pieces in flight, -1 outside. */
  int place = -1;

  private byte[] payload;

  Piece(VolumeIo io, ChunkId chunk, long offset, MemorySegment memory) {
    this.io = io;
    this.chunk = chunk;
    this.offset = offset;
    this.memory = memory;
    this.length = (int) memory.byteSize();
    this.deadlineNanos = io.deadlineNanos;
  }

  /** A discard. */
  Piece(VolumeIo io, ChunkId chunk, long offset, int length) {
    this.io = io;
    this.chunk = chunk;
    this.offset = offset;
    this.memory = null;
    this.length = length;
    this.deadlineNanos = io.deadlineNanos;
  }

  /** It fails then at the latest. */
  void endBy(long nanos) {
    if (nanos - deadlineNanos < 0) {
      deadlineNanos = nanos;
    }
  }

  boolean discards() {
    return memory == null;
  }

  int length() {
    return length;
  }

  /** A write's bytes for a network that hands objects over, copied once for all attempts. */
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
