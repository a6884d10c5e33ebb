package io.polarj.server.route;

import io.netty.channel.Channel;

/** A database node as the router sees it. Thread-safe; neither method blocks. */
public interface ClientAcceptor {
  boolean accepts(Endpoint endpoint);

  /** Takes over an unregistered channel. Runs {@code onClose} after closing it. */
  void accept(Endpoint endpoint, Channel client, Runnable onClose);
}
