package io.polarj.platform.net;

/**
 * Encodes and decodes the messages of one protocol. Decoding validates everything: a malformed body
 * causes a {@link MalformedMessageException}, never an allocation of an unchecked length.
 */
public interface MessageCodec {
  /** Whether this codec handles messages of the class. */
  boolean handles(Class<? extends Message> type);

  /** The first of this codec's 256 type IDs, which are stable across versions. */
  int typeBase();

  /** Writes the body and returns the type id, {@code typeBase() <= id < typeBase() + 256}. */
  int encode(Message message, MessageWriter out);

  Message decode(int typeId, MessageReader in);
}
