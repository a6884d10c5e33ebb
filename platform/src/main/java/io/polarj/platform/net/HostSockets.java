package io.polarj.platform.net;

import io.netty.channel.Channel;
import io.netty.channel.epoll.EpollDomainSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;

/**
 * Connects processes on one host through Unix sockets, because TCP costs a replicated write an
 * eighth of its latency there. A socket's abstract name is the address that its process listens on.
 * Like the TCP port, the name disappears with its process, belongs to the network namespace, and is
 * open to every local process.
 */
final class HostSockets {
  /** The kernel caps this at the host's limit, which is still twice the default. */
  static final int SEND_BYTES = 4 << 20;

  private HostSockets() {}

  /** The socket name for an address. */
  static DomainSocketAddress name(InetSocketAddress address) {
    return new DomainSocketAddress(
        "\0polarj/" + address.getAddress().getHostAddress() + ":" + address.getPort());
  }

  /** Whether the address belongs to this host. */
  static boolean isOfThisHost(InetSocketAddress address) {
    InetAddress ip = address.getAddress();
    try {
      return ip != null
          && (ip.isLoopbackAddress() || NetworkInterface.getByInetAddress(ip) != null);
    } catch (SocketException e) {
      return false; // TCP reaches the peer wherever it is
    }
  }

  /** Describes the connecting peer, with its process ID in place of a port. */
  static Address caller(Channel accepted) {
    try {
      return new Address("process", ((EpollDomainSocketChannel) accepted).peerCredentials().pid());
    } catch (IOException e) {
      return new Address("process", 0); // it has already disconnected
    }
  }
}
