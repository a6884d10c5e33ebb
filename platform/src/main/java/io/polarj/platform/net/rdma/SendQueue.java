package io.polarj.platform.net.rdma;

import io.netty.buffer.ByteBuf;
import io.polarj.platform.loop.ThreadLoop;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The frames queued by a node's loop for the transport's loop. They wait here for the peer's
 * credits, and messages beyond the limit are dropped and counted. {@link #offer} is thread-safe;
 * the other methods are confined to the transport's loop.
 */
final class SendQueue {
  private final ThreadLoop transport;
  private final long limitBytes;
  private final AtomicLong dropped;
  private final Runnable drain;
  private final Queue<ByteBuf> queue = new ConcurrentLinkedQueue<>();
  private final AtomicLong queuedBytes = new AtomicLong();
  private final AtomicBoolean scheduled = new AtomicBoolean();

  SendQueue(ThreadLoop transport, long limitBytes, AtomicLong dropped, Runnable drain) {
    this.transport = transport;
    this.limitBytes = limitBytes;
    this.dropped = dropped;
    this.drain = drain;
  }

  void offer(ByteBuf frame) {
    int bytes = frame.readableBytes();
    if (queuedBytes.addAndGet(bytes) > limitBytes) {
      queuedBytes.addAndGet(-bytes);
      drop(frame);
      return;
    }
    queue.add(frame);
    if (scheduled.compareAndSet(false, true)) {
      transport.execute(this::drainOnLoop);
    }
    if (transport.ended()) {
      dropAll();
    }
  }

  private void drainOnLoop() {
    scheduled.set(false);
    drain.run();
  }

  /** Returns the next frame, which the caller must release, or null. */
  ByteBuf poll() {
    ByteBuf frame = queue.poll();
    if (frame != null) {
      queuedBytes.addAndGet(-frame.readableBytes());
    }
    return frame;
  }

  void dropAll() {
    ByteBuf frame;
    while ((frame = poll()) != null) {
      drop(frame);
    }
  }

  /** Releases a frame that does not reach its peer. */
  void drop(ByteBuf frame) {
    frame.release();
    dropped.incrementAndGet();
  }
}
