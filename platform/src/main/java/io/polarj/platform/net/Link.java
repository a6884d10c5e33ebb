package io.polarj.platform.net;

/**
 * A connection to one peer, with at-most-once delivery. Messages may be lost, and reordered if the
 * link has several connections. Protocols supply their own request IDs and retries.
 */
public interface Link {
  /** The peer's listening address or, for an incoming link, the best available description. */
  Address remote();

  /** Queues the message without blocking. Call it on the loop of the node that owns the link. */
  void send(Message message);

  /**
   * Closes the connections of a link created by {@code connect}. Later messages are dropped, but
   * replies in flight may still arrive. Otherwise the connections last as long as the network.
   */
  default void close() {}

  /** Whether the peer of a link created by {@code connect} runs in this process. */
  default boolean inProcess() {
    return false;
  }
}
