package io.polarj.pfs.polarswitch.ring;

import io.polarj.platform.shm.Doorbell;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;

/**
 * A request in the ring: the kind is the record's type, and then number, offset in the volume,
 * bytes, place of the data, epoch, time limit and sleeper, seven longs.
 *
 * @param number rises from request to request, whatever their kinds; a repeated one keeps its own
 * @param place in the area's data; 0 for a discard
 * @param epoch a write's, as its client knew it; 0 for a read
 * @param timeoutNanos after which the daemon is to give it up
 * @param sleeper whom of the client's doorbell the answer is to wake; 0: its loop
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

  static final long MOST_DISCARD_BYTES = 1L << 30;
  private static final int LENGTH = 7 * Long.BYTES;
  private static final long MOST_TIMEOUT_NANOS = TimeUnit.DAYS.toNanos(30);

  /** False when the ring is full. */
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

  /** Copies it out of the ring and refuses what no sound client sends. */
  static RingRequest take(int kind, DirectBuffer ring, int at, int length, long dataBytes) {
    if (length != LENGTH) {
      throw new BrokenPeerException("a request of " + length + " bytes");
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
    if (!request.sound(dataBytes)) {
      throw new BrokenPeerException("it sent " + request);
    }
    return request;
  }

  private boolean sound(long dataBytes) {
    long most =
        switch (kind) {
          case READ, WRITE -> RingArea.MOST_TRANSFER_BYTES;
          case DISCARD -> MOST_DISCARD_BYTES;
          default -> 0;
        };
    boolean inData =
        kind == DISCARD
            || place >= 0
                && place % RingArea.UNIT == 0
                && bytes <= dataBytes
                && place <= dataBytes - bytes;
    return number > 0
        && offset >= 0
        && offset % RingArea.UNIT == 0
        && bytes > 0
        && bytes <= most
        && bytes % RingArea.UNIT == 0
        && offset <= Long.MAX_VALUE - bytes
        && inData
        && epoch >= 0
        && timeoutNanos >= 0
        && timeoutNanos <= MOST_TIMEOUT_NANOS
        && sleeper >= 0
        && sleeper <= Doorbell.MAX_SLEEPERS;
  }
}
