package io.polarj.platform.spill;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/**
 * An array of longs in a memory-mapped temporary file, initially zero. The operating system decides
 * which parts stay in memory. Confined to the thread that created it.
 */
public final class MappedLongs implements AutoCloseable {
  private final SpillSpace space;
  private FileChannel channel;
  private Arena arena;
  private MemorySegment longs = MemorySegment.NULL;
  private long reservedBytes;

  MappedLongs(SpillSpace space) {
    this.space = space;
  }

  public long get(long index) {
    return longs.getAtIndex(ValueLayout.JAVA_LONG, index);
  }

  public void set(long index, long value) {
    longs.setAtIndex(ValueLayout.JAVA_LONG, index, value);
  }

  /** Extends the array to a greater length. After a failure, it can only be closed. */
  public void grow(long length) {
    long bytes = length * Long.BYTES;
    if (channel == null) {
      channel = space.open();
    }
    try {
      // Writing the zeros reports a full disk here, instead of as SIGBUS on a later store.
      ByteBuffer zeros = ByteBuffer.allocate(SpillFile.BUFFER_BYTES);
      while (reservedBytes < bytes) {
        zeros.clear().limit((int) Math.min(zeros.capacity(), bytes - reservedBytes));
        // In pieces, because other processes see only the space that has been written.
        space.reserve(zeros.limit());
        reservedBytes += zeros.limit();
        while (zeros.hasRemaining()) {
          channel.write(zeros, reservedBytes - zeros.remaining());
        }
      }
      unmap();
      arena = Arena.ofConfined();
      longs = channel.map(FileChannel.MapMode.READ_WRITE, 0, bytes, arena);
    } catch (IOException e) {
      throw space.failure("write", e);
    }
  }

  private void unmap() {
    if (arena != null) {
      arena.close();
      arena = null;
    }
  }

  /** Frees the file's space. Idempotent. */
  @Override
  public void close() {
    unmap();
    FileChannel open = channel;
    channel = null;
    if (open != null) {
      space.close(open, reservedBytes);
    }
  }
}
