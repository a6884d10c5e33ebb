package io.polarj.storage.wal;

import io.polarj.platform.disk.BlockDevice;
import io.polarj.platform.disk.IoCallback;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The circular WAL area of a device. Maps ever-growing log positions to device offsets, and splits
 * I/Os that wrap around.
 */
public record WalArea(BlockDevice device, long offset, long bytes, long diskId) {
  private static final long MAX_BATCH_BYTES = 2L << 20;

  /** The largest batch. */
  int maxBatchBytes() {
    return WalFormat.roundUp((int) Math.min(MAX_BATCH_BYTES, bytes / 4) - 4095);
  }

  /** The maximum combined size of a record's head and body. */
  public int maxRecordBytes() {
    return maxBatchBytes() - WalFormat.BATCH_HEADER_BYTES - WalFormat.RECORD_HEADER_BYTES - 8;
  }

  void read(long position, ByteBuffer target, IoCallback done) {
    transfer(position, target, done, device::read);
  }

  void write(long position, ByteBuffer source, IoCallback done) {
    transfer(position, source, done, device::write);
  }

  /** Uses one device request, or two writes and a flush if the data wraps around. */
  void writeDurably(long position, ByteBuffer source, IoCallback done) {
    long at = position % bytes;
    if (at + source.remaining() <= bytes) {
      device.writeDurably(offset + at, source, done);
      return;
    }
    write(
        position,
        source,
        error -> {
          if (error == null) {
            device.flush(done);
          } else {
            done.completed(error);
          }
        });
  }

  private void transfer(long position, ByteBuffer buffer, IoCallback done, Transfer transfer) {
    long at = position % bytes;
    int first = (int) Math.min(buffer.remaining(), bytes - at);
    if (first == buffer.remaining()) {
      transfer.run(offset + at, buffer, done);
      return;
    }
    Both both = new Both(done);
    int start = buffer.position();
    int rest = buffer.remaining() - first;
    transfer.run(offset + at, buffer.slice(start, first), both);
    transfer.run(offset, buffer.slice(start + first, rest), both);
  }

  @FunctionalInterface
  private interface Transfer {
    void run(long offset, ByteBuffer buffer, IoCallback done);
  }

  /** Completes when both parts have, with the first error. */
  private static final class Both implements IoCallback {
    private final IoCallback done;
    private boolean half;
    private IOException first;

    Both(IoCallback done) {
      this.done = done;
    }

    @Override
    public void completed(IOException error) {
      if (first == null) {
        first = error;
      }
      if (half) {
        done.completed(first);
      }
      half = true;
    }
  }
}
