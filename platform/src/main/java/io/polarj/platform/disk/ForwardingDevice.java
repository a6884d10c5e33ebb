package io.polarj.platform.disk;

import java.nio.ByteBuffer;
import org.jspecify.annotations.NullMarked;

/** The base of decorators: passes every call to another device. */
@NullMarked
public abstract class ForwardingDevice implements BlockDevice {
  protected final BlockDevice device;

  protected ForwardingDevice(BlockDevice device) {
    this.device = device;
  }

  @Override
  public long size() {
    return device.size();
  }

  @Override
  public void read(long offset, ByteBuffer target, IoCallback done) {
    device.read(offset, target, done);
  }

  @Override
  public void write(long offset, ByteBuffer source, IoCallback done) {
    device.write(offset, source, done);
  }

  @Override
  public void writeDurably(long offset, ByteBuffer source, IoCallback done) {
    device.writeDurably(offset, source, done);
  }

  @Override
  public void flush(IoCallback done) {
    device.flush(done);
  }

  @Override
  public HostSpace hostSpace() {
    return device.hostSpace();
  }

  @Override
  public void allocate(long offset, long bytes, IoCallback done) {
    device.allocate(offset, bytes, done);
  }

  @Override
  public void discard(long offset, long bytes, IoCallback done) {
    device.discard(offset, bytes, done);
  }

  @Override
  public void grow(long bytes, IoCallback done) {
    device.grow(bytes, done);
  }

  @Override
  public void close() {
    device.close();
  }
}
