package io.polarj.verify.sim.cluster;

import io.netty.buffer.ByteBufAllocator;
import io.polarj.sql.protocol.link.LinkFrame;
import io.polarj.sql.protocol.packet.PacketChannel.Closed;
import io.polarj.sql.protocol.proxied.LinkEnd;
import io.polarj.sql.protocol.proxied.LinkServer;
import io.polarj.sql.protocol.proxied.ServedLink;
import io.polarj.verify.sim.os.SimProcess;
import io.polarj.verify.sim.os.SimSocket;
import io.polarj.verify.sim.os.Tcp;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A node's end of a link from a proxy. Stands in for {@code SocketLinkEnd}. */
@NullMarked
final class NodeLinkEnd implements LinkEnd {
  private final SimSocket socket;
  private final Inbox inbox = new Inbox();
  private final LinkWire wire = new LinkWire();
  private final List<byte[]> unflushed = new ArrayList<>();

  private NodeLinkEnd(SimSocket socket) {
    this.socket = socket;
  }

  /** Serves a new link on a thread of its own. */
  static Tcp.Receiver serve(SimProcess process, SimSocket socket, LinkServer server) {
    NodeLinkEnd end = new NodeLinkEnd(socket);
    process.spawn(
        "link",
        () -> {
          ServedLink link = server.accept(end);
          while (link.step()) {
            // Each step waits for its frame.
          }
        });
    return end.inbox;
  }

  @Override
  public ByteBufAllocator allocator() {
    return ByteBufAllocator.DEFAULT;
  }

  @Override
  public @Nullable LinkFrame read(long timeoutSeconds, BooleanSupplier stop) throws Closed {
    byte[] bytes = inbox.take(TimeUnit.SECONDS.toNanos(timeoutSeconds), stop);
    if (bytes != null) {
      return wire.decode(bytes);
    }
    if (inbox.isClosed() || !stop.getAsBoolean()) {
      throw new Closed("closed or idle", null);
    }
    return null;
  }

  @Override
  public void write(LinkFrame frame) {
    unflushed.add(wire.encode(frame));
  }

  @Override
  public void flush() {
    unflushed.forEach(socket::send);
    unflushed.clear();
  }

  @Override
  public void signal(LinkFrame.Signal signal) {
    write(signal);
    flush();
  }

  @Override
  public void awaitWritable(LongSupplier timeoutSeconds) {
    if (inbox.isClosed()) {
      throw new UncheckedIOException(new IOException("the link is closed"));
    }
  }

  @Override
  public boolean abandoned() {
    return inbox.isClosed();
  }

  @Override
  public void pause(long nanos) throws Closed {
    if (inbox.take(nanos, () -> false) != null || inbox.isClosed()) {
      throw new Closed("closed", null);
    }
  }

  @Override
  public void wakeUp() {
    inbox.wakeUp();
  }

  @Override
  public void close() {
    socket.close();
    inbox.closed();
  }

  @Override
  public void shutDown() {
    flush();
    close();
  }
}
