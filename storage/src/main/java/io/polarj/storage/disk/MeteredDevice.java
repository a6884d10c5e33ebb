package io.polarj.storage.disk;

import io.polarj.platform.disk.BlockDevice;
import io.polarj.platform.disk.ForwardingDevice;
import io.polarj.platform.disk.IoCallback;
import java.nio.ByteBuffer;

/** A device whose requests a {@link DiskMeter} counts and times. Confined to one event loop. */
public final class MeteredDevice extends ForwardingDevice {
  private final DiskMeter meter;

  public MeteredDevice(BlockDevice device, DiskMeter meter) {
    super(device);
    this.meter = meter;
  }

  @Override
  public void read(long offset, ByteBuffer target, IoCallback done) {
    device.read(offset, target, timed(meter.read(target.remaining()), done));
  }

  @Override
  public void write(long offset, ByteBuffer source, IoCallback done) {
    device.write(offset, source, timed(meter.write(source.remaining()), done));
  }

  /** Counts as a write and as a flush, each with the combined latency. */
  @Override
  public void writeDurably(long offset, ByteBuffer source, IoCallback done) {
    device.writeDurably(
        offset, source, timed(meter.write(source.remaining()), timed(meter.flush(), done)));
  }

  @Override
  public void flush(IoCallback done) {
    device.flush(timed(meter.flush(), done));
  }

  private static IoCallback timed(DiskMeter.Request request, IoCallback done) {
    return error -> {
      request.ended(error != null);
      done.completed(error);
    };
  }
}
