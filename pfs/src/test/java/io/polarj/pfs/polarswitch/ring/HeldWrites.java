package io.polarj.pfs.polarswitch.ring;

import io.polarj.platform.net.Address;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.Network;
import io.polarj.platform.sim.InterceptedNetwork;
import io.polarj.storage.protocol.WriteRequest;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * A network that can hold writes back for later delivery, for example after the sender has died.
 */
final class HeldWrites extends InterceptedNetwork {
  record Held(Address to, WriteRequest write) {}

  private final Queue<Held> held = new ConcurrentLinkedQueue<>();
  private volatile boolean holding;

  HeldWrites(Network network) {
    super(network);
  }

  void hold() {
    holding = true;
  }

  Queue<Held> held() {
    return held;
  }

  @Override
  protected boolean onSend(Address peer, Message message) {
    if (holding && message instanceof WriteRequest write) {
      held.add(new Held(peer, write));
      return false;
    }
    return true;
  }
}
