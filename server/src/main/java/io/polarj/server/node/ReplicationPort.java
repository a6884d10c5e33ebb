package io.polarj.server.node;

import io.polarj.platform.net.Address;
import io.polarj.platform.net.Link;
import io.polarj.platform.net.MessageHandler;
import io.polarj.platform.net.Network;
import io.polarj.replication.failover.PrimaryLease;
import io.polarj.server.config.StartException;
import io.polarj.server.monitor.MonitorCodec;
import io.polarj.server.monitor.MonitorService;
import java.io.UncheckedIOException;

/**
 * The node's replication address, which outlives its terms as primary. Messages reach a term's
 * listener only while its lease is held, so a deposed primary renews no replica lease and confirms
 * no read position.
 */
final class ReplicationPort {
  private final Network network;
  private volatile MessageHandler handler = (_, _) -> {};

  ReplicationPort(Network network) {
    this.network = network;
  }

  /** Requests for statistics are answered in every role. */
  void listen(Address address, MonitorService monitor) {
    try {
      network.listen(
          address,
          (from, message) -> {
            if (message instanceof MonitorCodec.Request request) {
              monitor.onRequest(from, request);
            } else {
              handler.onMessage(from, message);
            }
          });
    } catch (UncheckedIOException e) {
      throw new StartException(
          "the replication port " + address + " is taken; stop the program that uses it", e);
    }
  }

  /** The network of one term. Closing it removes the term's listener. */
  Network forTerm(PrimaryLease lease) {
    return new Network() {
      @Override
      public void listen(Address address, MessageHandler listener) {
        handler = lease.guard(listener);
      }

      @Override
      public Link connect(Address peer, MessageHandler answers) {
        return network.connect(peer, answers);
      }

      @Override
      public void close() {
        handler = (_, _) -> {};
      }
    };
  }
}
