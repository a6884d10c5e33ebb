package io.polarj.pfs.polarswitch.ring;

import io.polarj.platform.net.Address;
import io.polarj.platform.net.Link;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.MessageHandler;
import io.polarj.platform.net.Network;
import io.polarj.storage.protocol.WriteRequest;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * A network that can hold writes back for later delivery, for example after the sender has died.
 */
final class HeldWrites implements Network {
  record Held(Address to, WriteRequest write) {}

  private final Network network;
  private final Queue<Held> held = new ConcurrentLinkedQueue<>();
  private volatile boolean holding;

  HeldWrites(Network network) {
    this.network = network;
  }

  void hold() {
    holding = true;
  }

  Queue<Held> held() {
    return held;
  }

  @Override
  public void listen(Address address, MessageHandler handler) {
    network.listen(address, handler);
  }

  @Override
  public Link connect(Address peer, MessageHandler answers) {
    Link link = network.connect(peer, answers);
    return new Link() {
      @Override
      public Address remote() {
        return peer;
      }

      @Override
      public void send(Message message) {
        if (holding && message instanceof WriteRequest write) {
          held.add(new Held(peer, write));
        } else {
          link.send(message);
        }
      }
    };
  }

  @Override
  public void close() {
    network.close();
  }
}
