package io.polarj.proxy;

import io.netty.buffer.ByteBufAllocator;
import io.polarj.proxy.routing.SessionIo;
import io.polarj.sql.protocol.link.LinkFrame;
import io.polarj.sql.protocol.packet.PacketChannel.Closed;
import io.polarj.sql.protocol.proxied.LinkEnd;
import io.polarj.sql.protocol.proxied.LinkServer;
import io.polarj.sql.protocol.proxied.ServedLink;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * A link to a node in this process: two queues of frames, whose buffers are shared, not copied. As
 * on a socket, each side receives the frames that were sent before the link closed. The proxy's
 * side is confined to the client's event loop, and the node's side runs as a job of the {@link
 * ClientThread}. The link's monitor guards the queues.
 */
final class LocalLink implements SessionIo.Link {
  /** The node waits while the client has not taken this much. */
  private static final int MAX_QUEUED_BYTES = 256 * 1024;

  /** The proxy's side. It is never called from within {@link #send} or {@link #close}. */
  interface Receiver {
    boolean acceptsData();

    void received(SessionIo.Link link, LinkFrame frame);

    void closed(SessionIo.Link link);
  }

  private final ClientThread thread;
  private final ServedLink node;
  private final Receiver receiver;
  private final ArrayDeque<LinkFrame> toNode = new ArrayDeque<>();
  private final ArrayDeque<LinkFrame> toProxy = new ArrayDeque<>();
  private final AtomicInteger queuedBytes = new AtomicInteger();
  private volatile boolean closed;
  private boolean closeReported;
  private boolean woken;

  /** Whether the node's job is queued or running. It stays set once the node's side has ended. */
  private boolean scheduled;

  LocalLink(LinkServer server, ClientThread thread, Receiver receiver) {
    this.thread = thread;
    this.receiver = receiver;
    this.node = server.accept(new NodeEnd());
  }

  /** Schedules the node's job if it has work, or ends its wait. */
  private synchronized void wakeNode() {
    if (scheduled) {
      woken = true;
      notifyAll();
      thread.wakeUp();
    } else if (staysScheduled()) {
      thread.submit(this::runNode);
    }
  }

  private void runNode() {
    boolean open = true;
    while (open && staysScheduled()) {
      open = node.step();
    }
  }

  private synchronized boolean staysScheduled() {
    scheduled = closed || !toNode.isEmpty() || node.dismissed();
    return scheduled;
  }

  /** A wait within the node's job. May return early. */
  private void await(long nanos) {
    if (!thread.tryAwaitEvents(nanos)) {
      awaitWakeUp(nanos);
    }
  }

  private synchronized void awaitWakeUp(long nanos) {
    try {
      if (!woken) {
        TimeUnit.NANOSECONDS.timedWait(this, nanos);
      }
      woken = false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("a link's thread was interrupted", e);
    }
  }

  @Override
  public void send(LinkFrame frame) {
    synchronized (this) {
      if (!closed) {
        toNode.add(retained(frame));
      }
    }
    wakeNode();
  }

  @Override
  public void close() {
    discardUndelivered();
    end();
  }

  /** Continues the delivery after {@link Receiver#acceptsData} has become true. */
  void deliverLater() {
    try {
      thread.eventLoop().execute(this::deliver);
    } catch (RejectedExecutionException _) {
      discardUndelivered(); // The proxy has stopped.
    }
  }

  private void deliver() {
    for (LinkFrame frame = nextToProxy(); frame != null; frame = nextToProxy()) {
      receiver.received(this, frame);
    }
    if (!closeReported && ended()) {
      closeReported = true;
      receiver.closed(this);
    }
  }

  private synchronized LinkFrame nextToProxy() {
    if (toProxy.peek() instanceof LinkFrame.Data data) {
      if (!receiver.acceptsData()) {
        return null;
      }
      if (queuedBytes.getAndAdd(-data.bytes().readableBytes()) > MAX_QUEUED_BYTES) {
        wakeNode();
      }
    }
    return toProxy.poll();
  }

  private synchronized boolean ended() {
    return closed && toProxy.isEmpty();
  }

  private synchronized void discardUndelivered() {
    closed = true;
    for (LinkFrame frame = toProxy.poll(); frame != null; frame = toProxy.poll()) {
      if (frame instanceof LinkFrame.Data data) {
        data.bytes().release();
      }
    }
  }

  /** Disconnects a client that has stopped reading. Its session would outlive a mere lost link. */
  private void endSession() {
    synchronized (this) {
      discardUndelivered();
      toProxy.add(LinkFrame.Signal.CLOSE);
    }
    end();
  }

  private void end() {
    synchronized (this) {
      closed = true;
    }
    wakeNode();
    deliverLater();
  }

  /** The receiver gets a reference and a reader index of its own. */
  private static LinkFrame retained(LinkFrame frame) {
    return switch (frame) {
      case LinkFrame.Command command ->
          new LinkFrame.Command(
              command.payload().retainedSlice(),
              command.sequence(),
              command.discard(),
              command.aside(),
              command.declineReport(),
              command.restricted(),
              command.changes(),
              command.latestCommit(),
              command.ticket());
      case LinkFrame.Data data ->
          new LinkFrame.Data(data.bytes().retainedSlice(), data.last(), data.rowSequence());
      default -> frame;
    };
  }

  private final class NodeEnd implements LinkEnd {
    @Override
    public ByteBufAllocator allocator() {
      return ByteBufAllocator.DEFAULT;
    }

    @Override
    public LinkFrame read(long timeoutSeconds, BooleanSupplier stop) throws Closed {
      long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutSeconds);
      while (!stop.getAsBoolean()) {
        synchronized (LocalLink.this) {
          if (!toNode.isEmpty()) {
            return toNode.remove();
          }
          if (closed) {
            throw new Closed("closed", null);
          }
        }
        long left = deadline - System.nanoTime();
        if (left <= 0) {
          throw new Closed("timed out waiting for the client", null);
        }
        await(left);
      }
      return null;
    }

    @Override
    public void write(LinkFrame frame) {
      synchronized (LocalLink.this) {
        if (closed) {
          return;
        }
        toProxy.add(retained(frame));
        if (frame instanceof LinkFrame.Data data) {
          queuedBytes.addAndGet(data.bytes().readableBytes());
        }
      }
    }

    @Override
    public void flush() {
      if (!thread.tryRunOnLoop(LocalLink.this::deliver)) {
        deliverLater();
      }
    }

    @Override
    public void signal(LinkFrame.Signal signal) {
      write(signal);
      deliverLater();
      thread.replaceIfBusy(); // A KILL must reach the read that another node is running.
    }

    @Override
    public void awaitWritable(LongSupplier timeoutSeconds) {
      long deadline = 0;
      int seenBytes = Integer.MAX_VALUE;
      while (!closed && queuedBytes.get() > MAX_QUEUED_BYTES) {
        if (queuedBytes.get() < seenBytes) {
          seenBytes = queuedBytes.get();
          deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutSeconds.getAsLong());
        }
        long left = deadline - System.nanoTime();
        if (left <= 0) {
          endSession();
          throw new UncheckedIOException(new Closed("timed out writing to the client", null));
        }
        await(left);
      }
      if (closed) {
        throw new UncheckedIOException(new Closed("the client disconnected", null));
      }
    }

    @Override
    public boolean abandoned() {
      synchronized (LocalLink.this) {
        return closed && toNode.isEmpty();
      }
    }

    @Override
    public void pause(long nanos) throws Closed {
      await(nanos);
      synchronized (LocalLink.this) {
        if (closed || !toNode.isEmpty()) {
          throw new Closed("closed", null);
        }
      }
    }

    @Override
    public void wakeUp() {
      wakeNode();
    }

    @Override
    public void close() {
      end();
    }

    @Override
    public void shutDown() {
      end();
      synchronized (LocalLink.this) {
        toNode.forEach(LinkServer::release);
        toNode.clear();
      }
    }
  }
}
