package io.polarj.platform.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.EventLoopGroup;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The connecting side's link over several connections, among which {@link ConnectionChoice}
 * chooses. Confined to the owner's loop.
 */
final class TcpMultiLink implements Link {
  /**
   * Much longer than a round trip between nodes, since a busy peer may read late, and much shorter
   * than the 12 ms or more that a lost packet costs.
   */
  private static final long STALL_NANOS = 1_000_000;

  private final TcpNetwork network;
  private final Address peer;
  private final List<TcpCallerLink> connections;
  private final ConnectionChoice choice;

  TcpMultiLink(
      TcpNetwork network, Address peer, int count, MessageHandler answers, EventLoopGroup sockets) {
    this.network = network;
    this.peer = peer;
    this.connections =
        Stream.generate(() -> new TcpCallerLink(network, this, peer, answers, sockets.next()))
            .limit(count)
            .toList();
    this.choice =
        new ConnectionChoice(
            connections.stream().<LongSupplier>map(each -> each::outstandingBytes).toList(),
            STALL_NANOS);
  }

  @Override
  public Address remote() {
    return peer;
  }

  @Override
  public void send(Message message) {
    network.send(frame -> choose(message, frame), message);
  }

  @Override
  public void close() {
    connections.forEach(TcpCallerLink::close);
  }

  private Outbox choose(Message message, ByteBuf frame) {
    int chosen = choice.next(message, frame.readableBytes(), System.nanoTime());
    return connections.get(chosen).outbox();
  }
}
