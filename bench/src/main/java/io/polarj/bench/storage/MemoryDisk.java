package io.polarj.bench.storage;

import io.polarj.platform.disk.BlockDevice;
import io.polarj.platform.disk.IoCallback;
import io.polarj.platform.loop.EventLoop;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A disk of negligible cost, for measuring the layers above it: a mapped file on an in-memory file
 * system. Writes count as durable immediately.
 */
final class MemoryDisk implements BlockDevice {
  private final Arena arena = Arena.ofShared();
  private final EventLoop loop;
  private final MemorySegment content;

  /** Creates {@code file} as a sparse file. */
  MemoryDisk(Path file, long bytes, EventLoop loop) throws IOException {
    this.loop = loop;
    try (FileChannel channel =
        FileChannel.open(
            file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      this.content = channel.map(FileChannel.MapMode.READ_WRITE, 0, bytes, arena);
    }
  }

  @Override
  public long size() {
    return content.byteSize();
  }

  @Override
  public void read(long offset, ByteBuffer target, IoCallback done) {
    MemorySegment.ofBuffer(target).copyFrom(content.asSlice(offset, target.remaining()));
    flush(done);
  }

  @Override
  public void write(long offset, ByteBuffer source, IoCallback done) {
    content.asSlice(offset, source.remaining()).copyFrom(MemorySegment.ofBuffer(source));
    flush(done);
  }

  @Override
  public void flush(IoCallback done) {
    loop.execute(() -> done.completed(null));
  }

  @Override
  public void writeDurably(long offset, ByteBuffer source, IoCallback done) {
    write(offset, source, done);
  }

  /** Must be called on the loop, or after the loop has stopped. */
  @Override
  public void close() {
    arena.close();
  }
}
