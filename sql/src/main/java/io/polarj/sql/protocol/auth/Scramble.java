package io.polarj.sql.protocol.auth;

import io.polarj.platform.Hashes;
import java.security.MessageDigest;
import java.security.SecureRandom;

/**
 * Generates the handshake's challenge and verifies both kinds of response. Stateless, except for
 * the random source.
 */
final class Scramble {
  static final int NONCE_BYTES = 20;
  private static final SecureRandom RANDOM = new SecureRandom();

  private Scramble() {}

  /** Returns 20 non-zero bytes, because clients read them as a NUL-terminated string. */
  static byte[] newNonce() {
    byte[] nonce = new byte[NONCE_BYTES];
    RANDOM.nextBytes(nonce);
    for (int i = 0; i < nonce.length; i++) {
      nonce[i] = (byte) ((nonce[i] & 0x7f) % 93 + 33);
    }
    return nonce;
  }

  static byte[] hash(String algorithm, byte[]... parts) {
    MessageDigest digest = Hashes.digest(algorithm);
    for (byte[] part : parts) {
      digest.update(part);
    }
    return digest.digest();
  }

  /**
   * mysql_native_password: the response is SHA1(password) xor SHA1(nonce + SHA1(SHA1(password))),
   * and the verifier is SHA1(SHA1(password)).
   */
  static boolean nativeMatches(byte[] answer, byte[] nonce, byte[] verifier) {
    return matches("SHA-1", answer, hash("SHA-1", nonce, verifier), verifier);
  }

  /**
   * caching_sha2_password: the response is SHA256(password) xor SHA256(SHA256(SHA256(password)) +
   * nonce), and the verifier is SHA256(SHA256(password)).
   */
  static boolean sha2Matches(byte[] answer, byte[] nonce, byte[] verifier) {
    return matches("SHA-256", answer, hash("SHA-256", verifier, nonce), verifier);
  }

  private static boolean matches(String algorithm, byte[] answer, byte[] mask, byte[] verifier) {
    if (answer.length != mask.length) {
      return false;
    }
    byte[] once = new byte[mask.length];
    for (int i = 0; i < once.length; i++) {
      once[i] = (byte) (answer[i] ^ mask[i]);
    }
    return MessageDigest.isEqual(hash(algorithm, once), verifier);
  }
}
