package io.polarj.pfs.polarswitch.ring;

import io.polarj.platform.disk.IoCallback;
import java.lang.foreign.MemorySegment;

/** The client-side state of a pending request. Owned by a {@link RingClient}. */
final class ClientRequest {
  final int kind;
  final long offset;
  final long bytes;

  /** The caller's buffer, or null for a discard. */
  final MemorySegment memory;

  final long deadlineNanos;
  final IoCallback done;

  /** The sleeper that the daemon wakes on completion, or 0 for the loop. */
  final int sleeper;

  /** 0 until first sent. */
  long number;

  /** Set for writes only. */
  long epoch;

  /** The session in whose shared memory a buffer is allocated, or null. */
  RingClient.Daemon session;

  long place;

  /** The buffer in shared memory. */
  MemorySegment shared;

  /** Whether read data is in shared memory but not yet copied to the caller. */
  boolean arrived;

  ClientRequest(
      int kind,
      long offset,
      long bytes,
      MemorySegment memory,
      long deadlineNanos,
      IoCallback done,
      int sleeper) {
    this.kind = kind;
    this.offset = offset;
    this.bytes = bytes;
    this.memory = memory;
    this.deadlineNanos = deadlineNanos;
    this.done = done;
    this.sleeper = sleeper;
  }

  boolean writes() {
    return kind != RingRequest.READ;
  }

  /** Copies write data to shared memory. See {@link RingClient#reserve}. */
  void copyIn() {
    MemorySegment.copy(memory, 0, shared, 0, bytes);
  }

  /** Copies read data from shared memory. See {@link RingClient#fetched}. */
  void copyOut() {
    MemorySegment.copy(shared, 0, memory, 0, bytes);
  }

  String describe() {
    String verb =
        switch (kind) {
          case RingRequest.READ -> "read";
          case RingRequest.WRITE -> "write";
          default -> "discard";
        };
    return verb + " at " + offset;
  }
}
