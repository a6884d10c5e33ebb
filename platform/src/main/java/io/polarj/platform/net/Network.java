package io.polarj.platform.net;

/** One node's view of the network, bound to the node's loop and codecs. */
public interface Network extends AutoCloseable {
  /** Starts to listen. Messages go to the handler on the node's loop. */
  void listen(Address address, MessageHandler handler);

  /**
   * Returns a link to a listening peer, which connects on first use and reconnects after a failure.
   * Replies go to the given handler, on the node's loop.
   */
  Link connect(Address peer, MessageHandler answers);

  /**
   * Whether {@link Link#send}, called on the node's loop, encodes the message before it returns.
   * Otherwise the receiver gets the object itself.
   */
  default boolean encodesAtOnce() {
    return false;
  }

  @Override
  void close();
}
