package io.polarj.sql.value.charset;

import io.polarj.engine.schema.CharacterSet;

/**
 * The character sets that give a string literal or parameter its value.
 *
 * @param client the character set that the client sends
 * @param connection the character set that the value has in expressions
 */
public record ConnectionCharsets(CharacterSet client, CharacterSet connection) {
  public static final ConnectionCharsets UTF8 =
      new ConnectionCharsets(CharacterSet.UTF8MB4, CharacterSet.UTF8MB4);

  /** The bytes that the client sent for this text. */
  public byte[] bytes(String text) {
    return TextCodec.of(client).encode(text);
  }

  /** The value of the client's text: a byte array on a binary connection, else a string. */
  public Object value(String text) {
    return connection == CharacterSet.BINARY ? bytes(text) : convert(text);
  }

  /** The client's text as the connection's codec represents it. */
  public String convert(String text) {
    TextCodec codec = TextCodec.of(connection);
    if (client == connection) {
      // A backslash before a multibyte character splits it into raw bytes, which are joined here.
      return client.isUnicode() || codec.firstInvalid(text) < 0 ? text : codec.decode(bytes(text));
    }
    return client == CharacterSet.BINARY || connection == CharacterSet.BINARY
        ? codec.reinterpret(bytes(text))
        : codec.convert(text, TextCodec.of(client));
  }
}
