package io.polarj.verify.sim.cluster;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.polarj.platform.net.Address;
import io.polarj.platform.sim.SimLoop;
import io.polarj.polarctrl.client.TopologyClient;
import io.polarj.proxy.LinkSockets;
import io.polarj.proxy.routing.Backend;
import io.polarj.proxy.routing.Backends;
import io.polarj.proxy.routing.CommitPositions;
import io.polarj.proxy.routing.Locality;
import io.polarj.proxy.routing.ProxySession;
import io.polarj.proxy.routing.SessionIo;
import io.polarj.server.config.ClientKeys;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.sql.memory.ConnectionMemory;
import io.polarj.sql.memory.MemoryPool;
import io.polarj.sql.protocol.link.LinkFrame;
import io.polarj.sql.protocol.packet.PacketFramer;
import io.polarj.verify.sim.os.SimProcess;
import io.polarj.verify.sim.os.SimSocket;
import io.polarj.verify.sim.os.Tcp;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * A proxy process: the real sessions and routing on the process's loop. Stands in for {@code
 * ProxyServer} and {@code ClientHandler}.
 */
@NullMarked
final class SimProxy {
  private static final int DEFAULT_PORT = 3505;
  private static final long TICK_NANOS = 100_000_000;

  /** So low that reads use both the nearby node and the others. */
  private static final int BUSY_READS = 2;

  private final Tcp tcp;
  private final SimProcess process;
  private final SimLoop loop;
  private final Backends backends;
  private final CommitPositions positions;
  private final MemoryPool memory = new MemoryPool(64 << 20);
  private final List<ProxySession> sessions = new ArrayList<>();
  private long connectionId;
  private long sessionKey;

  SimProxy(Tcp tcp, SimProcess process, ClusterIdentity cluster, Settings settings) {
    this.tcp = tcp;
    this.process = process;
    loop = process.loop();
    sessionKey = process.pid() << 32;
    connectionId = (1L << 30) + (process.pid() << 16);
    backends =
        new Backends(
            settings.get(ClientKeys.PROXY_PRIMARY_WAIT),
            Set.of(),
            new Locality(cluster.host(), BUSY_READS));
    positions = new CommitPositions(this::connectForPositions, loop::execute, loop.clock());
    var _ =
        new TopologyClient(
            loop,
            new MessageNetwork(tcp, process, loop),
            cluster.polarCtrl(),
            cluster.instance().election(),
            connectionId,
            view -> {
              backends.update(view, loop.clock().nanoTime());
              tick();
            });
    tcp.listen(process, port(cluster), Client::new);
    tickPeriodically();
  }

  static int port(ClusterIdentity cluster) {
    return cluster.instance().record().map(it -> it.spec().proxyPort()).orElse(DEFAULT_PORT);
  }

  private SessionIo.Link connectForPositions(Backend primary) {
    return new NodeLink(primary, positions::received, positions::linkClosed);
  }

  private void tickPeriodically() {
    tick();
    loop.schedule(TICK_NANOS, this::tickPeriodically);
  }

  private void tick() {
    positions.tick();
    List.copyOf(sessions).forEach(ProxySession::tick);
  }

  private final class Client implements SessionIo, Tcp.Receiver {
    private final SimSocket socket;
    private final ConnectionMemory ownMemory = new ConnectionMemory(memory);
    private final PacketFramer framer = new PacketFramer(PacketFramer.LOGIN_LIMIT_BYTES, ownMemory);
    private final EmbeddedChannel packets = new EmbeddedChannel(framer);
    private final ProxySession session;

    Client(SimSocket socket) {
      this.socket = socket;
      InetAddress address = InetAddress.ofLiteral(socket.peerAddress().host());
      session =
          new ProxySession(
              this,
              backends,
              loop.clock(),
              new ProxySession.Client(
                  address, false, () -> ++connectionId, ownMemory, ++sessionKey));
      sessions.add(session);
      loop.execute(session::tick);
    }

    @Override
    public void received(byte[] bytes) {
      packets.writeInbound(Unpooled.wrappedBuffer(bytes));
      for (PacketFramer.Packet packet; (packet = packets.readInbound()) != null; ) {
        session.received(packet);
      }
    }

    @Override
    public void closed() {
      session.clientClosed();
    }

    @Override
    public Link connect(Backend backend) {
      return new NodeLink(backend, session::received, session::linkClosed);
    }

    @Override
    public boolean requestCommitPosition(Backend primary) {
      return positions.request(primary, session::commitPositionReceived);
    }

    @Override
    public void sendToClient(ByteBuf bytes) {
      socket.send(ByteBufUtil.getBytes(bytes));
      bytes.release();
    }

    @Override
    public void startTls() {
      throw new UnsupportedOperationException("this proxy offers no TLS");
    }

    @Override
    public void limitPackets(int bytes) {
      framer.limitBytes(bytes);
    }

    @Override
    public void closeClient() {
      socket.close();
      sessions.remove(session);
      loop.execute(ownMemory::close);
    }
  }

  private final class NodeLink implements SessionIo.Link, Tcp.Receiver {
    private final LinkWire wire = new LinkWire();
    private final BiConsumer<SessionIo.Link, LinkFrame> frames;
    private final Consumer<SessionIo.Link> end;
    private final SimSocket socket;

    NodeLink(
        Backend node, BiConsumer<SessionIo.Link, LinkFrame> frames, Consumer<SessionIo.Link> end) {
      this.frames = frames;
      this.end = end;
      Address replication = node.member().replicationAddress();
      Address links = new Address(replication.host(), LinkSockets.port(replication));
      socket = tcp.connect(process, links, LinkWire.OPTIONS, this);
    }

    @Override
    public void send(LinkFrame frame) {
      socket.send(wire.encode(frame));
    }

    @Override
    public void received(byte[] bytes) {
      frames.accept(this, wire.decode(bytes));
    }

    @Override
    public void closed() {
      end.accept(this);
    }

    @Override
    public void close() {
      socket.close();
      loop.execute(this::closed);
    }
  }
}
