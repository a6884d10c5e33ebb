package io.polarj.backup.encryption;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.KDF;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.NullMarked;

/**
 * A 256-bit secret that encrypts objects with AES-GCM. Immutable.
 *
 * <p>Random nonces would limit a key to 2^32 objects, and a counter cannot be shared among hosts.
 * Each object therefore has an AES key of its own, derived from a random 256-bit salt.
 */
@NullMarked
final class CipherKey {
  static final int BYTES = 32;

  private static final byte[] MAGIC = {'P', 'J', 'E', 1};
  private static final int ID_BYTES = 8;
  private static final int SALT_BYTES = 32;
  private static final int HEADER_BYTES = MAGIC.length + ID_BYTES + SALT_BYTES;
  private static final int TAG_BYTES = 16;
  private static final GCMParameterSpec ZERO_NONCE =
      new GCMParameterSpec(TAG_BYTES * Byte.SIZE, new byte[12]);
  private static final SecureRandom RANDOM = new SecureRandom();

  private final SecretKey secret;
  private final byte[] id;

  CipherKey(byte[] bytes) {
    secret = new SecretKeySpec(bytes, "Generic");
    id = Arrays.copyOf(derive("key id".getBytes(UTF_8)), ID_BYTES);
  }

  static CipherKey random() {
    return new CipherKey(randomBytes(BYTES));
  }

  private static byte[] randomBytes(int count) {
    byte[] bytes = new byte[count];
    RANDOM.nextBytes(bytes);
    return bytes;
  }

  /** Names the key without revealing it. */
  String id() {
    return HexFormat.of().formatHex(id);
  }

  /** The ID of the key that decrypts an object. Empty if it lacks the header or the tag. */
  static Optional<String> idOf(byte[] object) {
    return object.length >= HEADER_BYTES + TAG_BYTES
            && Arrays.mismatch(object, MAGIC) == MAGIC.length
        ? Optional.of(HexFormat.of().formatHex(object, MAGIC.length, MAGIC.length + ID_BYTES))
        : Optional.empty();
  }

  byte[] secretBytes() {
    return secret.getEncoded();
  }

  /** HKDF-Expand with SHA-256. */
  byte[] derive(byte[] info) {
    try {
      return KDF.getInstance("HKDF-SHA256")
          .deriveData(HKDFParameterSpec.expandOnly(secret, info, BYTES));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JDK's HKDF failed", e);
    }
  }

  /** The result decrypts only under the same name. */
  byte[] encrypt(String name, byte[] content) {
    byte[] object = new byte[HEADER_BYTES + content.length + TAG_BYTES];
    ByteBuffer.wrap(object).put(MAGIC).put(id).put(randomBytes(SALT_BYTES));
    try {
      cipher(Cipher.ENCRYPT_MODE, name, object)
          .doFinal(content, 0, content.length, object, HEADER_BYTES);
      return object;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JDK's AES-GCM failed", e);
    }
  }

  /** Empty if the object was altered or renamed. It must have this key's {@linkplain #idOf ID}. */
  Optional<byte[]> decrypt(String name, byte[] object) {
    try {
      return Optional.of(
          cipher(Cipher.DECRYPT_MODE, name, object)
              .doFinal(object, HEADER_BYTES, object.length - HEADER_BYTES));
    } catch (AEADBadTagException _) {
      return Optional.empty();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JDK's AES-GCM failed", e);
    }
  }

  private Cipher cipher(int mode, String name, byte[] object) throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(
        mode, new SecretKeySpec(derive(Arrays.copyOf(object, HEADER_BYTES)), "AES"), ZERO_NONCE);
    cipher.updateAAD(name.getBytes(UTF_8));
    return cipher;
  }
}
