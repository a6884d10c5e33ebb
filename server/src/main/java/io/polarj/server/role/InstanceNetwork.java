package io.polarj.server.role;

import io.polarj.platform.net.Address;
import io.polarj.platform.net.Link;
import io.polarj.platform.net.MessageHandler;
import io.polarj.platform.net.Network;
import io.polarj.polarctrl.instance.InstanceSpec;
import org.jspecify.annotations.NullMarked;

/**
 * The network of a further instance's role. Connections to the instance's own ports carry its ID in
 * their handshake, in place of the cluster's. A replica therefore cannot attach to a later user of
 * its primary's port, not even to a clone of the same database.
 */
@NullMarked
record InstanceNetwork(Network pool, Network own, InstanceSpec spec) implements Network {
  private Network reaching(Address address) {
    return spec.inBlock(address.port()) ? own : pool;
  }

  @Override
  public void listen(Address address, MessageHandler handler) {
    reaching(address).listen(address, handler);
  }

  @Override
  public Link connect(Address peer, MessageHandler answers) {
    return reaching(peer).connect(peer, answers);
  }

  @Override
  public boolean encodesAtOnce() {
    return pool.encodesAtOnce();
  }

  @Override
  public void close() {
    try (pool) {
      own.close();
    }
  }
}
