package io.polarj.platform.disk;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A disk or a file with asynchronous, direct I/O.
 *
 * <p>Buffers must be direct. Their address, position and remaining bytes, and the offset, must be
 * multiples of {@link #ALIGNMENT}; otherwise the call throws {@link IllegalArgumentException}. A
 * buffer belongs to the device until its callback runs. Callbacks run on the loop that the device
 * was opened for, and requests may complete in any order.
 *
 * <p>A completed write is readable but not durable. A completed {@link #flush} guarantees that
 * every write completed before its submission survives a power loss. After a flush has failed, all
 * later ones fail.
 *
 * <p>I/O errors are passed to the callback, never thrown. A write for which the host file system
 * has no space fails with a {@link NoSpaceException}, and may be retried. Requests in flight when
 * the device is closed still complete.
 */
public interface BlockDevice extends AutoCloseable {
  int ALIGNMENT = 4096;

  /** The size in bytes, which only {@link #grow} changes. */
  long size();

  /** Fills the buffer's remaining bytes from the offset. */
  void read(long offset, ByteBuffer target, IoCallback done);

  /** Writes the buffer's remaining bytes at the offset. */
  void write(long offset, ByteBuffer source, IoCallback done);

  /** Makes every write that has completed before this call durable. */
  void flush(IoCallback done);

  /**
   * Writes the buffer's remaining bytes and makes them durable, in one request if the system
   * supports it. Other writes may remain unflushed.
   */
  default void writeDurably(long offset, ByteBuffer source, IoCallback done) {
    write(
        offset,
        source,
        error -> {
          if (error == null) {
            flush(done);
          } else {
            done.completed(error);
          }
        });
  }

  /**
   * The space on the host file system, which may run out before the device's. Thread-safe, cheap.
   */
  default HostSpace hostSpace() {
    return HostSpace.UNLIMITED;
  }

  /**
   * Preallocates the range, so that no write to it fails with a {@link NoSpaceException}. Its
   * content is unchanged. The range must not be written meanwhile.
   */
  default void allocate(long offset, long bytes, IoCallback done) {
    done.completed(null);
  }

  /**
   * Discards the content of the range. If the device is a file, its space is released to the file
   * system and it then reads as zeros. The range must not be written meanwhile.
   */
  default void discard(long offset, long bytes, IoCallback done) {
    done.completed(null);
  }

  /**
   * Durably enlarges the device to at least that size.
   *
   * @param bytes a multiple of {@link #ALIGNMENT}, or 0 for {@link BlockDevices#fileSystemBytes}
   */
  default void grow(long bytes, IoCallback done) {
    done.completed(
        bytes <= size()
            ? null
            : new IOException("the device has a fixed size of " + size() + " bytes"));
  }

  @Override
  void close();
}
