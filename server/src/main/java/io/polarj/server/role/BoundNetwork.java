package io.polarj.server.role;

import io.polarj.platform.net.Address;
import io.polarj.platform.net.Link;
import io.polarj.platform.net.MessageHandler;
import io.polarj.platform.net.Network;

/** Listens at the host's bind address, so that roles deal only with advertised addresses. */
record BoundNetwork(Network network, String bindHost) implements Network {
  @Override
  public void listen(Address advertised, MessageHandler handler) {
    network.listen(new Address(bindHost, advertised.port()), handler);
  }

  @Override
  public Link connect(Address peer, MessageHandler answers) {
    return network.connect(peer, answers);
  }

  @Override
  public boolean encodesAtOnce() {
    return network.encodesAtOnce();
  }

  @Override
  public void close() {
    network.close();
  }
}
