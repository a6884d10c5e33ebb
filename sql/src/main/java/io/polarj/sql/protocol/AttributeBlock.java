package io.polarj.sql.protocol;

import io.netty.buffer.Unpooled;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.protocol.packet.PacketReader;
import io.polarj.sql.session.ConnectionAttributes;
import io.polarj.sql.session.ConnectionAttributes.Attribute;
import io.polarj.sql.value.charset.TextCodec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Decodes the connection attributes of a handshake response or of COM_CHANGE_USER. */
@NullMarked
final class AttributeBlock {
  private static final int MAX_NAME_CHARACTERS = 32;

  private AttributeBlock() {}

  /**
   * As in MySQL, neither excess nor a malformed pair fails the login. The attributes end there, and
   * a last one named {@code _truncated} gives the number of bytes that were dropped.
   */
  static ConnectionAttributes decode(byte[] block, TextCodec codec) {
    List<Attribute> attributes = new ArrayList<>();
    PacketReader in = new PacketReader(Unpooled.wrappedBuffer(block));
    int keptBytes = 0;
    while (in.remaining() > 0 && keptBytes < ConnectionAttributes.MAX_BYTES) {
      byte[] name;
      byte[] value;
      try {
        name = in.readLengthEncodedBytes();
        value = in.readLengthEncodedBytes();
      } catch (SqlException _) {
        break;
      }
      int end = block.length - in.remaining();
      int valueBytes = value.length - Math.max(0, end - ConnectionAttributes.MAX_BYTES);
      if (valueBytes < 0) {
        break;
      }
      attributes.add(
          new Attribute(
              shortened(codec.decode(name)), codec.decode(Arrays.copyOf(value, valueBytes))));
      keptBytes = Math.min(end, ConnectionAttributes.MAX_BYTES);
    }
    if (keptBytes < block.length) {
      attributes.add(new Attribute("_truncated", Integer.toString(block.length - keptBytes)));
    }
    return ConnectionAttributes.of(attributes);
  }

  private static String shortened(String name) {
    return name.codePointCount(0, name.length()) <= MAX_NAME_CHARACTERS
        ? name
        : name.substring(0, name.offsetByCodePoints(0, MAX_NAME_CHARACTERS));
  }
}
