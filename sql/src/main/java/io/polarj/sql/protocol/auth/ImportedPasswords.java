package io.polarj.sql.protocol.auth;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.polarj.sql.metadata.account.CachingSha2Hash;
import io.polarj.sql.metadata.account.Credentials;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;
import javax.crypto.Cipher;

/**
 * The full authentication of caching_sha2_password, for accounts whose salted hash comes from
 * MySQL. No challenge can be checked against such a hash, so the client sends its password, through
 * TLS or encrypted with this process's RSA key. As in MySQL, later logins take the fast path.
 * Thread-safe.
 */
public final class ImportedPasswords {
  private static final int MAX_CACHED = 10_000;

  /** The verifiers that logins have revealed, by imported hash. */
  private static final Cache<String, Credentials> VERIFIED =
      Caffeine.newBuilder().maximumSize(MAX_CACHED).build();

  /** Generated at the first login that needs it. */
  private static final class Key {
    static final KeyPair PAIR = generate();

    private static KeyPair generate() {
      try {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        return generator.generateKeyPair();
      } catch (NoSuchAlgorithmException e) {
        throw new IllegalStateException("RSA is part of every JDK", e);
      }
    }
  }

  private ImportedPasswords() {}

  /** Whether the answer to the challenge matches a password that {@link #verify} has accepted. */
  static boolean provesCached(Credentials imported, byte[] answer, byte[] nonce) {
    Credentials known = VERIFIED.getIfPresent(imported.importedHash());
    return known != null && Accounts.proves(known, AuthPlugin.SHA2, answer, nonce);
  }

  /** The password ends with a zero byte. */
  public static boolean verify(Credentials imported, byte[] terminated) {
    if (terminated.length == 0 || terminated[terminated.length - 1] != 0) {
      return false;
    }
    byte[] password = Arrays.copyOf(terminated, terminated.length - 1);
    if (!CachingSha2Hash.matches(imported.importedHash(), password)) {
      return false;
    }
    VERIFIED.put(
        imported.importedHash(), Credentials.of(new String(password, StandardCharsets.UTF_8)));
    return true;
  }

  /** The public key in PEM form. */
  public static byte[] publicKey() {
    String body =
        Base64.getMimeEncoder(64, new byte[] {'\n'})
            .encodeToString(Key.PAIR.getPublic().getEncoded());
    return ("-----BEGIN PUBLIC KEY-----\n" + body + "\n-----END PUBLIC KEY-----\n")
        .getBytes(StandardCharsets.US_ASCII);
  }

  /** Returns no bytes if the client has used another key. */
  public static byte[] decrypt(byte[] encrypted, byte[] nonce) {
    try {
      Cipher cipher = Cipher.getInstance("RSA/ECB/OAEPWithSHA-1AndMGF1Padding");
      cipher.init(Cipher.DECRYPT_MODE, Key.PAIR.getPrivate());
      byte[] password = cipher.doFinal(encrypted);
      for (int i = 0; i < password.length; i++) {
        password[i] ^= nonce[i % nonce.length];
      }
      return password;
    } catch (GeneralSecurityException e) {
      return new byte[0];
    }
  }
}
