package io.polarj.platform.net;

/** Receives a node's messages. Called on the node's loop. */
@FunctionalInterface
public interface MessageHandler {
  /** {@code from} is the link for replies. After the peer is gone, it drops messages. */
  void onMessage(Link from, Message message);
}
