package io.polarj.sql.session.spill;

import io.polarj.sql.error.SqlError;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The part of the heap that all statements and cursors share. Sizes are estimates. Thread-safe.
 *
 * <p>Buffers that can spill compete for two thirds of it. The rest is for their minimum sizes and
 * for state that cannot spill. A statement that needs more than that fails, and the others
 * continue.
 */
public final class MemoryPool {
  /** Half of the heap. The database nodes of one process share it. */
  public static final MemoryPool HEAP = new MemoryPool(Runtime.getRuntime().maxMemory() / 2);

  private final long limitBytes;
  private final AtomicLong usedBytes = new AtomicLong();

  public MemoryPool(long limitBytes) {
    this.limitBytes = limitBytes;
  }

  public long usedBytes() {
    return usedBytes.get();
  }

  /**
   * Takes bytes for a buffer that would then have {@code bufferBytes}, unless it would be larger
   * than what remains. The first buffer therefore leaves half for later ones.
   */
  boolean tryTake(long bytes, long bufferBytes) {
    return takeWithin(bytes, limitBytes / 3 * 2 - bufferBytes);
  }

  void take(long bytes) {
    if (!takeWithin(bytes, limitBytes)) {
      throw SqlError.OUT_OF_SORTMEMORY.with();
    }
  }

  private boolean takeWithin(long bytes, long ceiling) {
    return usedBytes.getAndUpdate(used -> used + bytes > ceiling ? used : used + bytes) + bytes
        <= ceiling;
  }

  void release(long bytes) {
    usedBytes.addAndGet(-bytes);
  }
}
