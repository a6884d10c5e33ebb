package io.polarj.platform.net;

import io.netty.channel.Channel;
import java.net.InetSocketAddress;

/** The listening side's link: one accepted connection. Drops messages once that has closed. */
final class TcpAnswerLink implements Link {
  private final TcpNetwork network;
  private final Address remote;
  private final Outbox outbox;

  TcpAnswerLink(TcpNetwork network, Channel channel) {
    this.network = network;
    this.remote =
        channel.remoteAddress() instanceof InetSocketAddress from
            ? new Address(from.getHostString(), from.getPort())
            : HostSockets.caller(channel);
    this.outbox = network.outbox(channel.eventLoop(), () -> outbox().writeTo(channel));
    channel.closeFuture().addListener(future -> outbox().dropAll());
  }

  @Override
  public Address remote() {
    return remote;
  }

  @Override
  public void send(Message message) {
    network.send(outbox, message);
  }

  private Outbox outbox() {
    return outbox;
  }
}
