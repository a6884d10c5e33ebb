package io.polarj.platform.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOutboundBuffer;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * The frames queued by a node's loop for the thread of a TCP or RDMA connection. If the peer does
 * not read, messages beyond the limit are dropped and counted. Thread-safe.
 */
public final class Outbox {
  private final Executor transport;
  private final BooleanSupplier ended;
  private final Runnable drain;
  private final long limitBytes;
  private final Queue<ByteBuf> queue = new ConcurrentLinkedQueue<>();
  private final AtomicLong queuedBytes = new AtomicLong();
  private final AtomicBoolean scheduled = new AtomicBoolean();
  private final AtomicLong dropped;

  /** Runs {@code drain} on the transport after an offer, until the transport has {@code ended}. */
  public Outbox(
      Executor transport,
      BooleanSupplier ended,
      long limitBytes,
      AtomicLong dropped,
      Runnable drain) {
    this.transport = transport;
    this.ended = ended;
    this.limitBytes = limitBytes;
    this.dropped = dropped;
    this.drain = drain;
  }

  public void offer(ByteBuf frame) {
    int bytes = frame.readableBytes();
    if (queuedBytes.addAndGet(bytes) > limitBytes) {
      queuedBytes.addAndGet(-bytes);
      drop(frame);
      return;
    }
    queue.add(frame);
    if (scheduled.compareAndSet(false, true)) {
      try {
        transport.execute(this::drainOnTransport);
      } catch (RejectedExecutionException networkIsClosing) {
        dropAll();
      }
    }
    if (ended.getAsBoolean()) {
      dropAll();
    }
  }

  /** The bytes queued but not yet written. */
  long queuedBytes() {
    return queuedBytes.get();
  }

  private void drainOnTransport() {
    scheduled.set(false);
    drain.run();
  }

  /** Writes all queued frames and flushes once. Call on the socket's thread. */
  @SuppressWarnings("FutureReturnValueIgnored") // A failed write reaches the pipeline.
  void writeTo(Channel channel) {
    ByteBuf frame;
    boolean any = false;
    while ((frame = poll()) != null) {
      ChannelOutboundBuffer pending = channel.unsafe().outboundBuffer();
      if (pending == null || pending.totalPendingWriteBytes() > limitBytes) {
        drop(frame);
      } else {
        channel.write(frame, channel.voidPromise());
        any = true;
      }
    }
    if (any) {
      channel.flush();
    }
  }

  /** Returns the next frame, which the caller must release, or null. */
  public ByteBuf poll() {
    ByteBuf frame = queue.poll();
    if (frame != null) {
      queuedBytes.addAndGet(-frame.readableBytes());
    }
    return frame;
  }

  public void dropAll() {
    ByteBuf frame;
    while ((frame = poll()) != null) {
      drop(frame);
    }
  }

  /** Releases a frame that does not reach its peer. */
  public void drop(ByteBuf frame) {
    frame.release();
    dropped.incrementAndGet();
  }
}
