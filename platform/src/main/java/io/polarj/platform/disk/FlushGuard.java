package io.polarj.platform.disk;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Makes a failed flush permanent. The kernel reports a lost write only once, to the next flush, so
 * a retry would succeed without the data. After one failure, every flush therefore fails until the
 * device is reopened.
 */
final class FlushGuard implements BlockDevice {
  private final BlockDevice engine;
  private volatile IOException failure;

  FlushGuard(BlockDevice engine) {
    this.engine = engine;
  }

  @Override
  public long size() {
    return engine.size();
  }

  @Override
  public void read(long offset, ByteBuffer target, IoCallback done) {
    engine.read(offset, target, done);
  }

  @Override
  public void write(long offset, ByteBuffer source, IoCallback done) {
    engine.write(offset, source, done);
  }

  /** Checks for a failure on completion, because a concurrent flush may fail first. */
  @Override
  public void flush(IoCallback done) {
    engine.flush(guarded(done));
  }

  @Override
  public void writeDurably(long offset, ByteBuffer source, IoCallback done) {
    engine.writeDurably(offset, source, guarded(done));
  }

  private IoCallback guarded(IoCallback done) {
    return error -> {
      IOException earlier = failure;
      if (earlier != null) {
        done.completed(
            new IOException(
                "an earlier flush failed, and its data may be lost: " + earlier.getMessage(),
                earlier));
        return;
      }
      failure = error;
      done.completed(error);
    };
  }

  @Override
  public HostSpace hostSpace() {
    return engine.hostSpace();
  }

  @Override
  public void allocate(long offset, long bytes, IoCallback done) {
    engine.allocate(offset, bytes, done);
  }

  @Override
  public void grow(long bytes, IoCallback done) {
    engine.grow(bytes, done);
  }

  @Override
  public void discard(long offset, long bytes, IoCallback done) {
    engine.discard(offset, bytes, done);
  }

  @Override
  public void close() {
    engine.close();
  }
}
