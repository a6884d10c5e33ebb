package io.polarj.platform.net;

/**
 * An immutable message between nodes. Neither side may modify its arrays after it is sent, because
 * an in-process network passes the object itself.
 */
public interface Message {
  /**
   * Whether the message may be reordered even if it is small. A link with several connections then
   * routes it around a stalled one.
   */
  default boolean mayOvertake() {
    return false;
  }
}
