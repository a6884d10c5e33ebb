package io.polarj.platform.spill;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/**
 * Zero-filled memory that is backed by a temporary file, so that the operating system can evict it.
 * It holds no file descriptor. Any thread may use the memory.
 */
public final class MappedSpillFile {
  private MappedSpillFile() {}

  /** The file is freed when the arena closes. Throws {@link SpillException}. */
  public static MemorySegment map(SpillSpace space, Arena arena, int bytes) {
    FileChannel channel = space.open();
    long reserved = 0;
    MemorySegment memory = null;
    try (channel) {
      space.reserve(bytes);
      reserved = bytes;
      // A store into a hole of a mapped file cannot report a full disk. A write can.
      ByteBuffer zeros = ByteBuffer.allocate(SpillFile.BUFFER_BYTES);
      for (int written = 0; written < bytes; ) {
        written += channel.write(zeros.clear().limit(Math.min(zeros.capacity(), bytes - written)));
      }
      memory =
          channel
              .map(FileChannel.MapMode.READ_WRITE, 0, bytes, arena)
              .reinterpret(arena, _ -> space.closed(bytes));
      return memory;
    } catch (IOException e) {
      throw space.failure("write", e);
    } finally {
      if (memory == null) {
        space.closed(reserved);
      }
    }
  }
}
