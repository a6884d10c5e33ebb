package io.polarj.platform.disk;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Makes a failed flush permanent. The kernel reports a lost write only once, to the next flush, so
 * a retry would succeed without the data. After one failure, every flush therefore fails until the
 * device is reopened.
 */
final class FlushGuard extends ForwardingDevice {
  private volatile IOException failure;

  FlushGuard(BlockDevice device) {
    super(device);
  }

  /** Checks for a failure on completion, because a concurrent flush may fail first. */
  @Override
  public void flush(IoCallback done) {
    device.flush(guarded(done));
  }

  @Override
  public void writeDurably(long offset, ByteBuffer source, IoCallback done) {
    device.writeDurably(offset, source, guarded(done));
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
}
