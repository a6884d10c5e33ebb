package io.polarj.platform.net;

import io.polarj.platform.loop.ThreadLoop;

/** The contract without epoll, where the sockets have their own thread. */
final class NioNetworkTest extends NetworkContract {
  private final CodecRegistry codecs = new CodecRegistry(new Ping.Codec());

  @Override
  protected Network network(ThreadLoop loop) {
    return new TcpNetwork(loop, codecs, TcpSettings.forCluster(77), false);
  }
}
