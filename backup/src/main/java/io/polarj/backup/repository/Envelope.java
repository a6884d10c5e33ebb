package io.polarj.backup.repository;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.polarj.platform.Hashes;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The framing that every release checks: the bytes {@code PJB}, a format byte, a SHA-256 and a
 * body. The hash covers the object's key too, so a misplaced object is detected.
 */
@NullMarked
public final class Envelope {
  private static final int MAGIC_BYTES = 4;
  static final int HEADER_BYTES = MAGIC_BYTES + 32;

  private Envelope() {}

  public static byte[] wrap(String key, byte[] magic, byte[] body) {
    return ByteBuffer.allocate(HEADER_BYTES + body.length)
        .put(magic)
        .put(checksum(key, magic, body))
        .put(body)
        .array();
  }

  /** Empty if the object is damaged. */
  public static Optional<byte[]> body(String key, byte[] object) {
    if (object.length <= HEADER_BYTES) {
      return Optional.empty();
    }
    byte[] stored = Arrays.copyOfRange(object, MAGIC_BYTES, HEADER_BYTES);
    return Optional.of(Arrays.copyOfRange(object, HEADER_BYTES, object.length))
        .filter(body -> Arrays.equals(checksum(key, magic(object), body), stored));
  }

  static byte[] magic(byte[] object) {
    return Arrays.copyOf(object, MAGIC_BYTES);
  }

  private static byte[] checksum(String key, byte[] magic, byte[] body) {
    MessageDigest digest = Hashes.sha256();
    digest.update(key.getBytes(UTF_8));
    digest.update(magic);
    return digest.digest(body);
  }
}
