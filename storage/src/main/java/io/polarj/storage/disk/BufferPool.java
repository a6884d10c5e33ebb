package io.polarj.storage.disk;

import io.polarj.platform.disk.AlignedBuffers;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;

/**
 * A pool of aligned direct buffers in power-of-two sizes from 4 KiB. Allocating one costs more than
 * the I/O that it carries. Buffers released beyond a size's limit are left to the garbage
 * collector. Confined to one event loop.
 */
public final class BufferPool {
  private static final int SMALLEST_SHIFT = 12;
  private static final int CLASSES = 14;
  private static final long KEEP_BYTES_PER_CLASS = 8L << 20;

  private final ArrayDeque<ByteBuffer>[] free;

  public BufferPool() {
    @SuppressWarnings("unchecked")
    ArrayDeque<ByteBuffer>[] made = new ArrayDeque[CLASSES];
    for (int i = 0; i < CLASSES; i++) {
      made[i] = new ArrayDeque<>();
    }
    free = made;
  }

  /** Returns a little-endian buffer with its limit at {@code bytes}. It is not zeroed. */
  public ByteBuffer take(int bytes) {
    int sizeClass = sizeClass(bytes);
    ByteBuffer buffer = free[sizeClass].pollLast();
    if (buffer == null) {
      buffer = AlignedBuffers.allocate(1 << (SMALLEST_SHIFT + sizeClass));
    }
    return buffer.clear().limit(bytes);
  }

  /** Returns a buffer to the pool. The caller must not use it afterwards. */
  public void release(ByteBuffer buffer) {
    int sizeClass = sizeClass(buffer.capacity());
    ArrayDeque<ByteBuffer> list = free[sizeClass];
    if ((long) (list.size() + 1) * buffer.capacity() <= KEEP_BYTES_PER_CLASS) {
      list.addLast(buffer);
    }
  }

  private static int sizeClass(int bytes) {
    int shift = 32 - Integer.numberOfLeadingZeros(Math.max(bytes, 1 << SMALLEST_SHIFT) - 1);
    int sizeClass = shift - SMALLEST_SHIFT;
    if (sizeClass >= CLASSES) {
      throw new IllegalArgumentException("a buffer of " + bytes + " bytes is too large");
    }
    return sizeClass;
  }
}
