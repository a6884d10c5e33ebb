package io.polarj.server.route;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.util.function.Function;

/** Transfers accepted connections to nodes. Called on the router's loop. */
public interface Handoff {
  Handoff NONE = (_, _, _, onDeclined) -> onDeclined.run();

  /**
   * Offers an unregistered channel. If the node declines, the caller still owns the channel. The
   * same holds after a {@code ChannelException}, which means that no socket could be opened.
   */
  void offer(EventLoop loop, Channel client, Destination to, Runnable onDeclined);

  /** Disconnects the clients of the previous primary, if that node might fail to do so itself. */
  default void disconnectPrimaryClients() {}

  /** A handoff to nodes in this process. The function returns null for an absent node. */
  static Handoff inProcess(Function<String, ? extends ClientAcceptor> nodes) {
    return (_, client, to, onDeclined) -> {
      ClientAcceptor node = nodes.apply(to.node());
      if (node != null && node.accepts(to.endpoint())) {
        node.accept(to.endpoint(), client, () -> {});
      } else {
        onDeclined.run();
      }
    };
  }
}
