package io.polarj.engine.redo;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A lock-free ring of redo payload with many producers and one consumer.
 *
 * <p>A producer reserves a range with one atomic addition, waits until the range is free, and
 * copies its group. It publishes the group by writing the first word last. The consumer walks the
 * published groups in order and zeroes the bytes that it has taken, so a zero first word always
 * means "not published".
 */
public final class LogBuffer {
  private static final ValueLayout.OfLong WORD =
      ValueLayout.JAVA_LONG.withOrder(ByteOrder.LITTLE_ENDIAN);
  private static final VarHandle WORDS = WORD.varHandle();

  private final MemorySegment ring;
  private final long capacity;
  private final AtomicLong reserved = new AtomicLong();
  private final AtomicLong awaitedLsn = new AtomicLong();
  private volatile long taken;
  private long walked;

  /** {@code capacity} is a power of two. */
  LogBuffer(Arena arena, int capacity, long position) {
    if (Integer.bitCount(capacity) != 1 || capacity < 2 * RedoFormat.MAX_GROUP_BYTES) {
      throw new IllegalArgumentException(
          "log buffer of "
              + capacity
              + " bytes: has to be a power of two and at least "
              + 2 * RedoFormat.MAX_GROUP_BYTES);
    }
    this.capacity = capacity;
    this.ring = arena.allocate(capacity, 4096);
    reserved.set(position);
    taken = position;
    walked = position;
  }

  long reserved() {
    return reserved.get();
  }

  /** The highest LSN whose durability a thread has waited for. */
  long awaitedLsn() {
    return awaitedLsn.get();
  }

  void markAwaited(long lsn) {
    if (lsn > awaitedLsn.get()) {
      awaitedLsn.accumulateAndGet(lsn, Math::max);
    }
  }

  /** Returns the position at which the group begins. */
  long reserve(int length) {
    return reserved.getAndAdd(length);
  }

  boolean isFree(long position, int length) {
    return position + length - taken <= capacity;
  }

  /** Copies a group into its reserved range, which must be free, and publishes it. */
  void publish(long position, byte[] group, int length) {
    copyIn(position + 8, group, 8, length - 8);
    long word = (group[0] & 0xffL) | (group[1] & 0xffL) << 8 | (group[2] & 0xffL) << 16;
    word |= (group[3] & 0xffL) << 24 | (group[4] & 0xffL) << 32 | (group[5] & 0xffL) << 40;
    word |= (group[6] & 0xffL) << 48 | (group[7] & 0xffL) << 56;
    WORDS.setRelease(ring, position & (capacity - 1), word);
  }

  private void copyIn(long position, byte[] source, int offset, int length) {
    long at = position & (capacity - 1);
    int first = (int) Math.min(length, capacity - at);
    MemorySegment.copy(source, offset, ring, ValueLayout.JAVA_BYTE, at, first);
    MemorySegment.copy(source, offset + first, ring, ValueLayout.JAVA_BYTE, 0, length - first);
  }

  // The consumer's side, under the log writer's lock.

  /**
   * The position up to which all groups are published. In a full ring, the next group's range still
   * holds bytes that have not been taken, so the walk stops before such a range.
   */
  long published() {
    while (walked < reserved.get() && isFree(walked, Long.BYTES)) {
      long word = (long) WORDS.getAcquire(ring, walked & (capacity - 1));
      int length = (int) word;
      if (length == 0) {
        break;
      }
      walked += length;
    }
    return walked;
  }

  void copyOut(long position, MemorySegment target, long offset, int length) {
    long at = position & (capacity - 1);
    long first = Math.min(length, capacity - at);
    MemorySegment.copy(ring, at, target, offset, first);
    MemorySegment.copy(ring, 0, target, offset + first, length - first);
  }

  /**
   * Takes whole published groups, as many as fit into {@code maxBytes}, which any one group does.
   */
  public byte[] takeGroups(int maxBytes) {
    long published = published();
    long end = taken;
    while (end < published) {
      long next = end + (int) ring.get(WORD, end & (capacity - 1));
      if (next - taken > maxBytes) {
        break;
      }
      end = next;
    }
    byte[] groups = new byte[(int) (end - taken)];
    copyOut(taken, MemorySegment.ofArray(groups), 0, groups.length);
    take(end);
    return groups;
  }

  /** Frees the range up to the position for producers. */
  void take(long upTo) {
    long from = taken;
    long at = from & (capacity - 1);
    long first = Math.min(upTo - from, capacity - at);
    ring.asSlice(at, first).fill((byte) 0);
    ring.asSlice(0, upTo - from - first).fill((byte) 0);
    taken = upTo;
  }
}
