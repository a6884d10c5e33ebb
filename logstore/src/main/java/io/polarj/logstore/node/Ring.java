package io.polarj.logstore.node;

import io.polarj.logstore.protocol.LogProbe;
import io.polarj.platform.disk.AlignedBuffers;
import io.polarj.platform.disk.BlockDevice;
import io.polarj.platform.disk.IoCallback;
import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.net.MessageWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * The circular area of the device that holds the {@link Frame}s. One write and one read may be in
 * flight. A frame is written only after its predecessor is durable, so only the last can be torn.
 */
final class Ring {
  private final EventLoop loop;
  private final BlockDevice device;
  private final long nodeId;
  private final long ringBytes;
  private final int maxFrameBytes;
  private final ByteBuffer writeBuffer;
  private final ByteBuffer readBuffer;
  private final MessageWriter body = new MessageWriter();
  private final Consumer<IOException> failed;

  /** After an error, the ring calls {@code failed} instead of the operation's own callback. */
  Ring(EventLoop loop, BlockDevice device, NodeState state, Consumer<IOException> failed) {
    this.loop = loop;
    this.device = device;
    this.nodeId = state.nodeId();
    this.ringBytes = state.ringBytes();
    this.maxFrameBytes = state.maxFrameBytes();
    this.writeBuffer = AlignedBuffers.allocate(maxFrameBytes);
    this.readBuffer = AlignedBuffers.allocate(2 * maxFrameBytes);
    this.failed = failed;
  }

  /** The largest range that {@link #read} accepts. */
  int maxReadBytes() {
    return readBuffer.capacity();
  }

  void write(Frame frame, Runnable durable) {
    frame.encode(nodeId, body, writeBuffer);
    long at = deviceOffset(frame.offset());
    int first = bytesBeforeWrap(frame.offset(), frame.bytes());
    if (first == frame.bytes()) {
      device.writeDurably(at, writeBuffer.slice(0, first), then(durable));
      return;
    }
    loop.reached(LogProbe.RING_WRAPPED);
    ByteBuffer rest = writeBuffer.slice(first, frame.bytes() - first);
    Runnable flush = () -> device.flush(then(durable));
    device.write(
        at,
        writeBuffer.slice(0, first),
        then(() -> device.write(StateSlots.BYTES, rest, then(flush))));
  }

  /** Reads a range. The buffer is valid until the next read. */
  void read(long offset, int bytes, Consumer<ByteBuffer> done) {
    int first = bytesBeforeWrap(offset, bytes);
    Runnable finish = () -> done.accept(readBuffer.slice(0, bytes).order(ByteOrder.LITTLE_ENDIAN));
    Runnable readRest =
        () -> device.read(StateSlots.BYTES, readBuffer.slice(first, bytes - first), then(finish));
    device.read(
        deviceOffset(offset), readBuffer.slice(0, first), then(first == bytes ? finish : readRest));
  }

  /**
   * Passes the frames from the offset on to the consumer, and then the offset of their end to
   * {@code done}. Fails if a frame is invalid although a later one proves that it was durable.
   */
  void scan(long offset, Consumer<Frame> frames, LongConsumer done) {
    read(
        offset,
        maxReadBytes(),
        window -> {
          int at = 0;
          while (at <= maxFrameBytes) {
            Frame frame = Frame.decode(window, at, nodeId, offset + at);
            if (frame == null) {
              break;
            }
            frames.accept(frame);
            at += frame.bytes();
          }
          if (at > 0) {
            scan(offset + at, frames, done);
          } else if (hasLaterFrame(window, offset)) {
            failed.accept(damaged(offset));
          } else {
            if (Frame.hasHeader(window, 0, nodeId, offset)) {
              loop.reached(LogProbe.TORN_FRAME);
            }
            done.accept(offset);
          }
        });
  }

  private boolean hasLaterFrame(ByteBuffer window, long offset) {
    for (int at = BlockDevice.ALIGNMENT; at < window.limit(); at += BlockDevice.ALIGNMENT) {
      if (Frame.hasHeader(window, at, nodeId, offset + at)) {
        return true;
      }
    }
    return false;
  }

  IOException damaged(long offset) {
    return new IOException(
        "the redo at byte %d of the device is damaged; replace this log node"
            .formatted(deviceOffset(offset)));
  }

  private long deviceOffset(long offset) {
    return StateSlots.BYTES + offset % ringBytes;
  }

  private int bytesBeforeWrap(long offset, int bytes) {
    return (int) Math.min(bytes, ringBytes - offset % ringBytes);
  }

  private IoCallback then(Runnable next) {
    return error -> {
      if (error != null) {
        failed.accept(error);
      } else {
        next.run();
      }
    };
  }
}
