package io.polarj.pfs.polarswitch.ring;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

/**
 * The memory shared by one client ring and the daemon, little-endian. The areas of a client's rings
 * are contiguous.
 *
 * <pre>
 *         0  magic int "PSWR" | layout version int | data bytes long
 *        64  size of the volume in bytes, long; the daemon writes it
 *        72  restore count, long; the daemon writes it before the replies
 *       128  number of the client's last ping, long
 *       192  number of the last ping that the daemon acknowledged, long
 *      4096  requests: Agrona's one-to-one ring of 64 KiB and its trailer; see {@link RingRequest}
 *     73728  replies: the same with 256 KiB; see {@link RingReply}
 *    339968  data, in units of 4096 bytes that the client allocates; a request names its range
 * </pre>
 *
 * <p>Each ring has one writer and one reader at a time. The ring positions are in shared memory
 * too, so a faulty peer can cause arbitrary reads within the rings, but not outside them. Ring
 * accesses do not check that the memory is still mapped, so only the last user may close it.
 */
final class RingArea {
  static final int UNIT = 4096;

  /** The maximum number of outstanding requests. The rings are sized to hold all of them. */
  static final int MAX_REQUESTS = 512;

  static final int MAX_TRANSFER_BYTES = 1 << 20;

  private static final int MAGIC = 'P' | 'S' << 8 | 'W' << 16 | 'R' << 24;
  private static final int VERSION = 4;
  private static final int REQUEST_BYTES = 64 << 10;
  private static final int REPLY_BYTES = 256 << 10;
  private static final long SIZE_AT = 64;
  private static final long RESTORES_AT = 72;
  private static final long PING_AT = 128;
  private static final long PING_ACK_AT = 192;
  private static final long REQUESTS_AT = UNIT;
  private static final long REPLIES_AT = REQUESTS_AT + ringBytes(REQUEST_BYTES);
  private static final long DATA_AT = REPLIES_AT + ringBytes(REPLY_BYTES);
  private static final VarHandle LONG = ValueLayout.JAVA_LONG.varHandle();

  private final MemorySegment memory;
  private final MemorySegment data;
  private final OneToOneRingBuffer requests;
  private final OneToOneRingBuffer answers;

  private RingArea(MemorySegment memory) {
    this.memory = memory;
    this.data = memory.asSlice(DATA_AT);
    this.requests = ring(REQUESTS_AT, REQUEST_BYTES);
    this.answers = ring(REPLIES_AT, REPLY_BYTES);
  }

  private static long ringBytes(int capacity) {
    return Math.ceilDiv(capacity + RingBufferDescriptor.TRAILER_LENGTH, UNIT) * (long) UNIT;
  }

  private OneToOneRingBuffer ring(long at, int capacity) {
    MemorySegment part = memory.asSlice(at, capacity + RingBufferDescriptor.TRAILER_LENGTH);
    return new OneToOneRingBuffer(new UnsafeBuffer(part.address(), (int) part.byteSize()));
  }

  /** Returns the total size of an area with a data buffer of the given size. */
  static long bytesFor(long dataBytes) {
    return DATA_AT + dataBytes;
  }

  /** Initializes an area in zeroed memory. */
  static RingArea create(MemorySegment memory, long volumeBytes) {
    RingArea area = new RingArea(memory);
    memory.set(ValueLayout.JAVA_INT, 0, MAGIC);
    memory.set(ValueLayout.JAVA_INT, 4, VERSION);
    memory.set(ValueLayout.JAVA_LONG, 8, area.dataBytes());
    area.publishVolumeBytes(volumeBytes);
    return area;
  }

  /** Splits memory initialized by the peer into its contiguous, equally sized areas. */
  static List<RingArea> split(MemorySegment memory) throws IOException {
    long dataBytes = memory.byteSize() < DATA_AT ? 0 : memory.get(ValueLayout.JAVA_LONG, 8);
    long each = bytesFor(Math.clamp(dataBytes, 0, memory.byteSize()));
    List<RingArea> areas = new ArrayList<>();
    for (long at = 0; at == 0 || at < memory.byteSize(); at += each) {
      areas.add(of(memory.asSlice(at, Math.min(each, memory.byteSize() - at))));
    }
    return areas;
  }

  /** Attaches to an area initialized by the peer. */
  static RingArea of(MemorySegment memory) throws IOException {
    if (memory.byteSize() < DATA_AT + MAX_TRANSFER_BYTES
        || memory.get(ValueLayout.JAVA_INT, 0) != MAGIC
        || memory.get(ValueLayout.JAVA_INT, 4) != VERSION
        || memory.get(ValueLayout.JAVA_LONG, 8) != memory.byteSize() - DATA_AT) {
      throw new IOException("unexpected shared memory layout: the daemon runs a different version");
    }
    return new RingArea(memory);
  }

  /**
   * Returns whether the ring has a committed record. A writer that stalls in the middle of a record
   * must not keep the reader spinning.
   */
  static boolean holds(OneToOneRingBuffer ring) {
    int at = (int) ring.consumerPosition() & (ring.capacity() - 1);
    return ring.buffer().getIntVolatile(at) > 0;
  }

  long dataBytes() {
    return data.byteSize();
  }

  MemorySegment data(long offset, long bytes) {
    return data.asSlice(offset, bytes);
  }

  OneToOneRingBuffer requests() {
    return requests;
  }

  OneToOneRingBuffer answers() {
    return answers;
  }

  long volumeBytes() {
    return (long) LONG.getVolatile(memory, SIZE_AT);
  }

  void publishVolumeBytes(long bytes) {
    LONG.setVolatile(memory, SIZE_AT, bytes);
  }

  int restores() {
    return (int) (long) LONG.getVolatile(memory, RESTORES_AT);
  }

  void publishRestores(int count) {
    LONG.setVolatile(memory, RESTORES_AT, (long) count);
  }

  /** Client side: sends a ping, which the daemon acknowledges in {@link #lastAckedPing}. */
  void ping(long number) {
    LONG.setVolatile(memory, PING_AT, number);
  }

  long lastAckedPing() {
    return (long) LONG.getVolatile(memory, PING_ACK_AT);
  }

  /** Daemon side: returns whether a ping is unacknowledged. */
  boolean pingPending() {
    return (long) LONG.getVolatile(memory, PING_AT) != lastAckedPing();
  }

  void ackPing() {
    LONG.setVolatile(memory, PING_ACK_AT, (long) LONG.getVolatile(memory, PING_AT));
  }
}
