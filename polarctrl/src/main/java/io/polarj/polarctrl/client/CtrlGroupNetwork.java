package io.polarj.polarctrl.client;

import io.polarj.platform.net.Address;
import io.polarj.platform.net.Link;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.MessageHandler;
import io.polarj.platform.net.Network;
import java.util.List;

/**
 * A network in which the address of any PolarCtrl instance stands for all of them. Every instance
 * gets every message and only the active one answers, so a client has nothing to detect or switch
 * at a takeover.
 */
public record CtrlGroupNetwork(Network network, List<Address> instances) implements Network {
  @Override
  public void listen(Address address, MessageHandler handler) {
    network.listen(address, handler);
  }

  @Override
  public Link connect(Address peer, MessageHandler answers) {
    return instances.size() > 1 && instances.contains(peer)
        ? new GroupLink(
            peer, instances.stream().map(each -> network.connect(each, answers)).toList())
        : network.connect(peer, answers);
  }

  @Override
  public boolean encodesAtOnce() {
    return network.encodesAtOnce();
  }

  @Override
  public void close() {
    network.close();
  }

  private record GroupLink(Address remote, List<Link> links) implements Link {
    @Override
    public void send(Message message) {
      links.forEach(link -> link.send(message));
    }

    @Override
    public void close() {
      links.forEach(Link::close);
    }
  }
}
