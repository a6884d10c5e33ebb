package io.polarj.platform.disk;

import java.lang.foreign.MemorySegment;
import org.jspecify.annotations.NullMarked;

/**
 * Reads a disk that another thread or process owns, on the calling thread. Nothing orders the read
 * against the owner's writes, so the caller must verify the bytes. Thread-safe.
 */
@NullMarked
public interface DiskReader extends AutoCloseable {
  int MAX_READ_BYTES = 64 << 10;

  /**
   * Fills the target, whose size and offset are aligned as for a {@link BlockDevice}. Returns false
   * if the disk is missing, failing, slow or busy; the caller then asks the owner.
   */
  boolean read(long offset, MemorySegment target);

  @Override
  default void close() {}
}
