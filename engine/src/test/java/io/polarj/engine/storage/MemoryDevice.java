package io.polarj.engine.storage;

import io.polarj.platform.disk.BlockDevice;
import io.polarj.platform.disk.IoCallback;
import io.polarj.platform.loop.EventLoop;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/** A device in memory whose writes are durable at once. Confined to its loop. */
final class MemoryDevice implements BlockDevice {
  private final EventLoop loop;
  private final long size;
  private final Map<Long, byte[]> blocks = new HashMap<>();

  MemoryDevice(EventLoop loop, long size) {
    this.loop = loop;
    this.size = size;
  }

  @Override
  public long size() {
    return size;
  }

  @Override
  public void read(long offset, ByteBuffer target, IoCallback done) {
    for (int at = 0; at < target.remaining(); at += ALIGNMENT) {
      target.put(target.position() + at, blocks.getOrDefault(offset + at, ZEROS));
    }
    flush(done);
  }

  private static final byte[] ZEROS = new byte[ALIGNMENT];

  @Override
  public void write(long offset, ByteBuffer source, IoCallback done) {
    for (int at = 0; at < source.remaining(); at += ALIGNMENT) {
      source.get(
          source.position() + at, blocks.computeIfAbsent(offset + at, _ -> new byte[ALIGNMENT]));
    }
    flush(done);
  }

  @Override
  public void flush(IoCallback done) {
    loop.execute(() -> done.completed(null));
  }

  @Override
  public void close() {
    blocks.clear();
  }
}
