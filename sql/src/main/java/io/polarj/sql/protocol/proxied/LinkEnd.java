package io.polarj.sql.protocol.proxied;

import io.netty.buffer.ByteBufAllocator;
import io.polarj.sql.protocol.link.LinkFrame;
import io.polarj.sql.protocol.packet.PacketChannel.Closed;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** The node's end of a link, with blocking I/O. Owned by one thread at a time. */
public interface LinkEnd {
  ByteBufAllocator allocator();

  /** The next frame, or null once {@code stop} holds. The caller releases a command's payload. */
  LinkFrame read(long timeoutSeconds, BooleanSupplier stop) throws Closed;

  /** Queues a frame until the next flush. The caller keeps its reference to the frame's buffer. */
  void write(LinkFrame frame);

  void flush();

  /** Sends a signal, at the latest when the owner next waits. Thread-safe. */
  void signal(LinkFrame.Signal signal);

  /**
   * Waits while too much data is on its way. Throws UncheckedIOException if the link has closed, or
   * the proxy has taken nothing within the timeout.
   */
  void awaitWritable(LongSupplier timeoutSeconds);

  /** Waits for at most that long. Throws if the proxy has closed the link or sent a frame. */
  void pause(long nanos) throws Closed;

  /** Whether the proxy has disconnected and left nothing to read. Does not block. */
  boolean abandoned();

  /** Makes {@link #read} evaluate its stop condition. Thread-safe. */
  void wakeUp();

  /** Ends the link. Thread-safe; the owner notices at its next read. */
  void close();

  /** Sends the remaining frames and closes the link. Must be the owner's last call. */
  void shutDown();
}
