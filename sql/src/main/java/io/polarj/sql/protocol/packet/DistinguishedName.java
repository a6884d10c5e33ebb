package io.polarj.sql.protocol.packet;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.StringJoiner;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.NullMarked;

/**
 * Prints a name as MySQL compares it, and as {@code openssl x509 -nameopt compat} shows it: {@code
 * /C=SE/O=Example/CN=app}. That form has the order and the bytes of the encoding, which the JDK's
 * forms lack. The JDK has already validated the encoding.
 */
@NullMarked
final class DistinguishedName {
  private static final Map<String, String> ATTRIBUTES =
      Map.ofEntries(
          Map.entry("2.5.4.3", "CN"),
          Map.entry("2.5.4.4", "SN"),
          Map.entry("2.5.4.5", "serialNumber"),
          Map.entry("2.5.4.6", "C"),
          Map.entry("2.5.4.7", "L"),
          Map.entry("2.5.4.8", "ST"),
          Map.entry("2.5.4.9", "street"),
          Map.entry("2.5.4.10", "O"),
          Map.entry("2.5.4.11", "OU"),
          Map.entry("2.5.4.12", "title"),
          Map.entry("2.5.4.13", "description"),
          Map.entry("2.5.4.15", "businessCategory"),
          Map.entry("2.5.4.17", "postalCode"),
          Map.entry("2.5.4.41", "name"),
          Map.entry("2.5.4.42", "GN"),
          Map.entry("2.5.4.43", "initials"),
          Map.entry("2.5.4.44", "generationQualifier"),
          Map.entry("2.5.4.46", "dnQualifier"),
          Map.entry("2.5.4.65", "pseudonym"),
          Map.entry("2.5.4.72", "role"),
          Map.entry("2.5.4.97", "organizationIdentifier"),
          Map.entry("0.9.2342.19200300.100.1.1", "UID"),
          Map.entry("0.9.2342.19200300.100.1.25", "DC"),
          Map.entry("1.2.840.113549.1.9.1", "emailAddress"),
          Map.entry("1.2.840.113549.1.9.2", "unstructuredName"));
  private static final BigInteger FORTY = BigInteger.valueOf(40);

  private DistinguishedName() {}

  static String text(X500Principal name) {
    StringBuilder text = new StringBuilder();
    ByteBuffer sequence = content(ByteBuffer.wrap(name.getEncoded()));
    while (sequence.hasRemaining()) {
      ByteBuffer set = content(sequence);
      for (char separator = '/'; set.hasRemaining(); separator = '+') {
        ByteBuffer pair = content(set);
        String type = objectId(content(pair));
        text.append(separator).append(ATTRIBUTES.getOrDefault(type, type)).append('=');
        appendValue(content(pair), text);
      }
    }
    return text.toString();
  }

  /**
   * Separators are escaped, so that a value cannot pass for several attributes. Unlike in OpenSSL,
   * so is the backslash, with which one name could otherwise imitate the escapes of another.
   */
  private static void appendValue(ByteBuffer value, StringBuilder text) {
    while (value.hasRemaining()) {
      int next = Byte.toUnsignedInt(value.get());
      if (next < ' ' || next > '~' || next == '\\') {
        text.append("\\x%02X".formatted(next));
      } else {
        text.append(next == '/' || next == '+' ? "\\" : "").append((char) next);
      }
    }
  }

  /** Consumes a DER element, and returns its content. */
  private static ByteBuffer content(ByteBuffer in) {
    in.get(); // the tag
    int first = in.get();
    int length = Math.max(first, 0);
    for (int more = first < 0 ? first & 0x7f : 0; more > 0; more--) {
      length = length << 8 | Byte.toUnsignedInt(in.get());
    }
    ByteBuffer content = in.slice(in.position(), length);
    in.position(in.position() + length);
    return content;
  }

  private static String objectId(ByteBuffer in) {
    BigInteger first = arc(in);
    BigInteger root = first.divide(FORTY).min(BigInteger.TWO);
    StringJoiner text = new StringJoiner(".");
    text.add(root.toString()).add(first.subtract(root.multiply(FORTY)).toString());
    while (in.hasRemaining()) {
      text.add(arc(in).toString());
    }
    return text.toString();
  }

  private static BigInteger arc(ByteBuffer in) {
    BigInteger arc = BigInteger.ZERO;
    byte next;
    do {
      next = in.get();
      arc = arc.shiftLeft(7).add(BigInteger.valueOf(next & 0x7f));
    } while (next < 0);
    return arc;
  }
}
