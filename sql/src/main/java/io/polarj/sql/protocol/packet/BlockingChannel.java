package io.polarj.sql.protocol.packet;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.util.ReferenceCountUtil;
import io.polarj.sql.protocol.loop.MovableLoop;
import io.polarj.sql.protocol.packet.PacketChannel.Closed;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Blocking I/O over a Netty channel. The owning thread drives the channel's event loop whenever it
 * waits for a message or for the peer to read. A statement therefore runs on the thread that read
 * it, and a slow client blocks only its own thread.
 *
 * <p>Owned by one thread at a time; {@link #close} and {@link #wakeUp} are thread-safe.
 *
 * @param <M> the messages of the channel's decoder
 */
public final class BlockingChannel<M> {
  private static final Logger LOG = LoggerFactory.getLogger(BlockingChannel.class);
  private static final long SHUTDOWN_LIMIT_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final long SHUTDOWN_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final Channel channel;
  private final MovableLoop loop;
  private final ArrayDeque<M> inbox = new ArrayDeque<>();
  private final Consumer<M> release;
  private Throwable failure;
  private boolean ended;

  /** Whether the wait for the next message has begun, at {@link #waitStartNanos}. */
  private boolean waiting;

  private long waitStartNanos;

  /** Takes over an unregistered channel. The calling thread becomes the owner. */
  @SuppressWarnings("FutureReturnValueIgnored") // A failure closes the channel.
  public BlockingChannel(
      Channel channel, Class<M> type, Consumer<M> release, ChannelHandler... decoders) {
    this.channel = channel;
    this.release = release;
    this.loop = new MovableLoop();
    loop.enter();
    // In this order, because a relayed channel still refers to its previous loop.
    ((EventLoop) loop).register(channel);
    channel.pipeline().addLast(decoders).addLast(new Inbox(type));
  }

  public Channel channel() {
    return channel;
  }

  /** The number of messages that have arrived and wait to be read. */
  public int backlog() {
    return inbox.size();
  }

  /**
   * Begins the wait of the next {@link #read}. Returns false once that would not wait any longer,
   * or {@code stop} holds. Returns true if the channel stays idle: the caller then no longer owns
   * it, and {@code resume} runs on the next owner's thread. See {@link MovableLoop#releaseThread}.
   */
  public boolean releaseThreadIfIdle(
      long timeoutSeconds, boolean holdsState, BooleanSupplier stop, Runnable resume) {
    long start = System.nanoTime();
    long deadline = beginWait(start) + TimeUnit.SECONDS.toNanos(timeoutSeconds);
    BooleanSupplier due = () -> !inbox.isEmpty() || ended || stop.getAsBoolean();
    for (long now = start; !due.getAsBoolean() && deadline - now > 0; now = System.nanoTime()) {
      long untilIdle = start + MovableLoop.IDLE_NANOS - now;
      if (untilIdle <= 0) {
        Future<?> timeout = loop.schedule(() -> {}, deadline - now, TimeUnit.NANOSECONDS);
        loop.releaseThread(
            holdsState,
            () -> due.getAsBoolean() || timeout.isDone(),
            () -> {
              timeout.cancel(false);
              resume.run();
            });
        return true;
      }
      loop.run(Math.min(untilIdle, deadline - now));
    }
    return false;
  }

  private long beginWait(long now) {
    if (!waiting) {
      waiting = true;
      waitStartNanos = now;
    }
    return waitStartNanos;
  }

  /**
   * The next message, or null once {@code stop} holds. If {@code stallSeconds} is positive, each
   * change of {@code progress} restarts the timeout with that value.
   */
  public M read(long idleSeconds, long stallSeconds, LongSupplier progress, BooleanSupplier stop)
      throws Closed {
    long start = waiting ? waitStartNanos : System.nanoTime();
    waiting = false;
    long deadline = start + TimeUnit.SECONDS.toNanos(idleSeconds);
    long seen = 0;
    while (!stop.getAsBoolean()) {
      M message = inbox.poll();
      if (message != null) {
        return message;
      }
      if (ended) {
        throw new Closed(failure == null ? "closed" : failure.toString(), failure);
      }
      if (stallSeconds > 0 && progress.getAsLong() != seen) {
        seen = progress.getAsLong();
        deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(stallSeconds);
      }
      long left = deadline - System.nanoTime();
      if (left <= 0) {
        throw seen == 0 ? new PacketChannel.Idle() : new Closed("timed out reading a packet", null);
      }
      loop.run(left);
    }
    return null;
  }

  /** The next message, or null once {@code stop} holds. */
  public M read(long timeoutSeconds, BooleanSupplier stop) throws Closed {
    return read(timeoutSeconds, 0, () -> 0, stop);
  }

  /**
   * Throws UncheckedIOException if the client has disconnected or has read nothing within the
   * timeout. This aborts the running statement, whose result can no longer be delivered.
   */
  @SuppressWarnings("FutureReturnValueIgnored") // A failure closes the channel.
  public void awaitWritable(LongSupplier timeoutSeconds) {
    if (channel.isActive() && channel.isWritable()) {
      return;
    }
    long timeout = TimeUnit.SECONDS.toNanos(timeoutSeconds.getAsLong());
    long pending = channel.bytesBeforeWritable();
    long deadline = System.nanoTime() + timeout;
    while (channel.isActive() && !channel.isWritable()) {
      long left = deadline - System.nanoTime();
      if (left <= 0) {
        channel.close();
        throw undeliverable("timed out writing to the client");
      }
      loop.run(left);
      if (channel.bytesBeforeWritable() < pending) {
        pending = channel.bytesBeforeWritable();
        deadline = System.nanoTime() + timeout;
      }
    }
    if (!channel.isActive()) {
      throw undeliverable("the client disconnected");
    }
  }

  /** The commands that follow an aborted one must not run, or keep their memory. */
  private UncheckedIOException undeliverable(String reason) {
    discardInbox();
    return new UncheckedIOException(new Closed(reason, null));
  }

  private void discardInbox() {
    inbox.forEach(release);
    inbox.clear();
  }

  /**
   * Sends the written data. The event loop later sends whatever does not fit in the socket buffer.
   */
  public void flush() {
    channel.flush();
    if (!channel.isWritable()) {
      loop.run(0);
    }
  }

  /** Runs the event loop for at most that long. Throws if the peer has closed or sent a message. */
  public void pause(long nanos) throws Closed {
    loop.run(nanos);
    if (ended || !inbox.isEmpty()) {
      throw new Closed(failure == null ? "closed" : failure.toString(), failure);
    }
  }

  /** Whether the peer has disconnected and left nothing to read. Does not block. */
  public boolean abandoned() {
    loop.run(0);
    return ended && inbox.isEmpty();
  }

  /** Makes {@link #read} evaluate its stop condition. */
  public void wakeUp() {
    loop.wakeUp();
  }

  /** Ends the connection. The owner notices at its next read. */
  @SuppressWarnings("FutureReturnValueIgnored") // A failure closes the channel.
  public void close() {
    channel.close();
  }

  /**
   * The owner's last call: closes the channel, which takes a moment with TLS, and ends the loop.
   */
  @SuppressWarnings("FutureReturnValueIgnored") // A failure closes the channel.
  public void shutDown() {
    channel.flush().close();
    long deadline = System.nanoTime() + SHUTDOWN_LIMIT_NANOS;
    while (channel.isRegistered() && System.nanoTime() - deadline < 0) {
      loop.run(SHUTDOWN_POLL_NANOS);
    }
    loop.terminate();
    discardInbox();
  }

  private final class Inbox extends ChannelInboundHandlerAdapter {
    private final Class<M> type;

    Inbox(Class<M> type) {
      this.type = type;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      if (type.isInstance(message)) {
        inbox.add(type.cast(message));
      } else {
        ReferenceCountUtil.release(message);
        LOG.warn("unexpected {} from {}", message.getClass(), channel.remoteAddress());
      }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      ended = true;
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // A failure closes the channel.
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      failure = cause;
      ended = true;
      context.close();
    }
  }
}
