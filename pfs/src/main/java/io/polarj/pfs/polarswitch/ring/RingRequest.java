package io.polarj.pfs.polarswitch.ring;

import io.polarj.platform.shm.Doorbell;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;

/**
 * A request in the ring. The record type is the kind, and the payload is the other seven components
 * as longs.
 *
 * @param number increases across requests of all kinds; a retry keeps its number
 * @param place the offset in the data buffer, or 0 for a discard
 * @param epoch the client's epoch for a write, or 0 for a read
 * @param timeoutNanos the time after which the daemon must fail the request
 * @param sleeper the sleeper on the client's doorbell to wake, or 0 for its loop
 */
record RingRequest(
    int kind,
    long number,
    long offset,
    long bytes,
    long place,
    long epoch,
    long timeoutNanos,
    long sleeper) {
  static final int READ = 1;
  static final int WRITE = 2;
  static final int DISCARD = 3;

  static final long MAX_DISCARD_BYTES = 1L << 30;
  private static final int LENGTH = 7 * Long.BYTES;
  private static final long MAX_TIMEOUT_NANOS = TimeUnit.DAYS.toNanos(30);

  /** Returns false if the ring is full. */
  boolean put(OneToOneRingBuffer ring) {
    int at = ring.tryClaim(kind, LENGTH);
    if (at < 0) {
      return false;
    }
    ring.buffer().putLong(at, number);
    ring.buffer().putLong(at + 8, offset);
    ring.buffer().putLong(at + 16, bytes);
    ring.buffer().putLong(at + 24, place);
    ring.buffer().putLong(at + 32, epoch);
    ring.buffer().putLong(at + 40, timeoutNanos);
    ring.buffer().putLong(at + 48, sleeper);
    ring.commit(at);
    return true;
  }

  /** Copies a request out of the ring and validates it. */
  static RingRequest take(int kind, DirectBuffer ring, int at, int length, long dataBytes) {
    if (length != LENGTH) {
      throw new BrokenPeerException("invalid request of " + length + " bytes");
    }
    RingRequest request =
        new RingRequest(
            kind,
            ring.getLong(at),
            ring.getLong(at + 8),
            ring.getLong(at + 16),
            ring.getLong(at + 24),
            ring.getLong(at + 32),
            ring.getLong(at + 40),
            ring.getLong(at + 48));
    if (!request.isValid(dataBytes)) {
      throw new BrokenPeerException("invalid request " + request);
    }
    return request;
  }

  private boolean isValid(long dataBytes) {
    long max =
        switch (kind) {
          case READ, WRITE -> RingArea.MAX_TRANSFER_BYTES;
          case DISCARD -> MAX_DISCARD_BYTES;
          default -> 0;
        };
    boolean inData =
        kind == DISCARD
            || (place >= 0
                && place % RingArea.UNIT == 0
                && bytes <= dataBytes
                && place <= dataBytes - bytes);
    return number > 0
        && offset >= 0
        && offset % RingArea.UNIT == 0
        && bytes > 0
        && bytes <= max
        && bytes % RingArea.UNIT == 0
        && offset <= Long.MAX_VALUE - bytes
        && inData
        && epoch >= 0
        && timeoutNanos >= 0
        && timeoutNanos <= MAX_TIMEOUT_NANOS
        && sleeper >= 0
        && sleeper <= Doorbell.MAX_SLEEPERS;
  }
}
