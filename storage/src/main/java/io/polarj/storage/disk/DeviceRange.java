package io.polarj.storage.disk;

import io.polarj.platform.disk.IoCallback;
import java.nio.ByteBuffer;
import java.util.List;

/** Contiguous bytes of a device. */
public record DeviceRange(long offset, long bytes) {
  /** An asynchronous request for a range, such as an allocation. */
  @FunctionalInterface
  public interface Operation {
    void start(long offset, long bytes, IoCallback done);
  }

  /** A device's read or write. */
  @FunctionalInterface
  public interface Transfer {
    void start(long offset, ByteBuffer buffer, IoCallback done);
  }

  /** Transfers the ranges to or from consecutive bytes of the buffer, from its position on. */
  public static void transfer(
      List<DeviceRange> ranges, ByteBuffer buffer, Transfer transfer, IoCallback done) {
    ByteBuffer rest = buffer.duplicate();
    forEach(
        ranges,
        (offset, bytes, next) -> {
          ByteBuffer part = rest.slice(rest.position(), (int) bytes);
          rest.position(rest.position() + (int) bytes);
          transfer.start(offset, part, next);
        },
        done);
  }

  /** Applies the operation to one range after another, and stops at the first error. */
  public static void forEach(List<DeviceRange> ranges, Operation operation, IoCallback done) {
    if (ranges.isEmpty()) {
      done.completed(null);
      return;
    }
    DeviceRange first = ranges.getFirst();
    operation.start(
        first.offset,
        first.bytes,
        error -> {
          if (error != null) {
            done.completed(error);
          } else {
            forEach(ranges.subList(1, ranges.size()), operation, done);
          }
        });
  }
}
