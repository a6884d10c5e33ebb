package io.polarj.verify.sim.cluster;

import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.CodecRegistry;
import io.polarj.platform.net.Link;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.MessageHandler;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import io.polarj.platform.net.Network;
import io.polarj.platform.net.TcpSettings;
import io.polarj.server.role.Networks;
import io.polarj.verify.sim.os.SimProcess;
import io.polarj.verify.sim.os.SimSocket;
import io.polarj.verify.sim.os.Tcp;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Stands in for {@code TcpNetwork}, with its codecs and timeouts. */
@NullMarked
final class MessageNetwork implements Network {
  private static final CodecRegistry CODECS = Networks.codecs();
  private static final TcpSettings SETTINGS = TcpSettings.forCluster(0);
  private static final Tcp.Options OPTIONS =
      new Tcp.Options(
          Duration.ofMillis(SETTINGS.connectTimeoutMillis()),
          Duration.ofMillis(12),
          Duration.ofMillis(SETTINGS.userTimeoutMillis()),
          false);

  private final Tcp tcp;
  private final SimProcess process;
  private final EventLoop loop;
  private final List<Runnable> closers = new ArrayList<>();
  private boolean closed;

  MessageNetwork(Tcp tcp, SimProcess process, EventLoop loop) {
    this.tcp = tcp;
    this.process = process;
    this.loop = loop;
  }

  @Override
  public void listen(Address address, MessageHandler handler) {
    closers.add(
        tcp.listen(
            process, address.port(), socket -> new End(socket.peerAddress(), handler, socket)));
  }

  @Override
  public Link connect(Address peer, MessageHandler answers) {
    End link = new End(peer, answers, null);
    closers.add(link::close);
    return link;
  }

  @Override
  public boolean encodesAtOnce() {
    return true;
  }

  @Override
  public void close() {
    closed = true;
    closers.forEach(Runnable::run);
  }

  private static byte[] encode(Message message) {
    MessageWriter out = new MessageWriter(256);
    int type = CODECS.encode(message, out);
    return ByteBuffer.allocate(Integer.BYTES + out.length())
        .putInt(type)
        .put(out.array(), 0, out.length())
        .array();
  }

  private static Message decode(byte[] bytes) {
    return CODECS.decode(
        ByteBuffer.wrap(bytes).getInt(),
        new MessageReader(bytes, Integer.BYTES, bytes.length - Integer.BYTES));
  }

  /** The calling end connects again with its next message. The accepting end does not. */
  private final class End implements Link, Tcp.Receiver {
    private final Address remote;
    private final MessageHandler handler;
    private boolean reconnects;
    private @Nullable SimSocket socket;

    End(Address remote, MessageHandler handler, @Nullable SimSocket accepted) {
      this.remote = remote;
      this.handler = handler;
      socket = accepted;
      reconnects = accepted == null;
    }

    @Override
    public Address remote() {
      return remote;
    }

    @Override
    public void send(Message message) {
      byte[] bytes = encode(message);
      if (socket == null && reconnects && !closed) {
        socket = tcp.connect(process, remote, OPTIONS, this);
      }
      if (socket != null) {
        socket.send(bytes);
      }
    }

    @Override
    public void received(byte[] bytes) {
      Runnable handle =
          () -> {
            if (!closed) {
              handler.onMessage(this, decode(bytes));
            }
          };
      if (loop.inLoop()) {
        handle.run();
      } else {
        loop.execute(handle);
      }
    }

    @Override
    public void closed() {
      socket = null;
    }

    @Override
    public void close() {
      reconnects = false;
      if (socket != null) {
        socket.close();
      }
    }
  }
}
