package io.polarj.sql.memory;

import org.jspecify.annotations.NullMarked;

/**
 * The counted size of one structure of a connection or a statement. The owner resizes it before the
 * structure grows. Shrinking never fails. One thread at a time.
 */
@NullMarked
public final class Allocation implements AutoCloseable {
  private final MemoryAccount memory;
  private long bytes;

  public Allocation(MemoryAccount memory) {
    this(memory, 0);
  }

  /** The caller has taken {@code bytes}. */
  Allocation(MemoryAccount memory, long bytes) {
    this.memory = memory;
    this.bytes = bytes;
  }

  public long bytes() {
    return bytes;
  }

  /** Returns false, and keeps the size, if a limit forbids the new one. */
  public boolean tryResize(long newBytes) {
    if (newBytes < bytes) {
      memory.release(bytes - newBytes);
    } else if (newBytes > bytes && !memory.tryTake(newBytes - bytes)) {
      return false;
    }
    bytes = newBytes;
    return true;
  }

  /** For a buffer that can spill. Returns false, and keeps the size, if it should spill instead. */
  public boolean tryGrow(long more) {
    boolean granted = memory.tryTakeSpillable(more, bytes + more);
    bytes += granted ? more : 0;
    return granted;
  }

  /** Throws the account's error, and keeps the size, if a limit forbids the new one. */
  public void resize(long newBytes) {
    if (!tryResize(newBytes)) {
      throw memory.refusal(newBytes - bytes);
    }
  }

  /** Resizes by a difference, which may be negative. */
  public void add(long difference) {
    resize(bytes + difference);
  }

  /** Releases everything. The allocation can be used again. */
  @Override
  public void close() {
    resize(0);
  }
}
