package io.polarj.sql.metadata.account;

import io.polarj.platform.Hashes;
import io.polarj.sql.error.SqlError;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Locale;

/**
 * The verifiers of a password, in hexadecimal: its double SHA-1 and double SHA-256 hashes. Both are
 * empty without a password. Only the first is known for an imported mysql_native_password hash. For
 * one of caching_sha2_password, the second holds that hash instead.
 */
public record Credentials(String sha1, String sha256) {
  public static final Credentials NONE = new Credentials("", "");

  /** Matches no password. */
  public static final Credentials UNKNOWN = new Credentials("0".repeat(40), "");

  public static Credentials of(String password) {
    return password.isEmpty()
        ? NONE
        : new Credentials(verifier("SHA-1", password), verifier("SHA-256", password));
  }

  /** Imports the authentication string of mysql_native_password. */
  public static Credentials ofNativeHash(String hash) {
    if (!hash.matches("(\\*\\p{XDigit}{40})?")) {
      throw SqlError.PASSWORD_FORMAT.with();
    }
    return new Credentials(hash.replace("*", "").toLowerCase(Locale.ROOT), "");
  }

  /** Imports the authentication string of caching_sha2_password. */
  public static Credentials ofSha2Hash(String hash) {
    if (!hash.isEmpty() && !CachingSha2Hash.isValid(hash)) {
      throw SqlError.PASSWORD_FORMAT.with();
    }
    return new Credentials("", hash);
  }

  /** The salted hash that {@link #ofSha2Hash} has imported, or empty. */
  public String importedHash() {
    return sha1.isEmpty() ? sha256 : "";
  }

  /** The plugin to which {@link #authenticationString} belongs. */
  public String plugin() {
    return importedHash().isEmpty() ? "mysql_native_password" : "caching_sha2_password";
  }

  public String authenticationString() {
    return importedHash().isEmpty() ? nativeHash() : importedHash();
  }

  public String nativeHash() {
    return sha1.isEmpty() ? "" : "*" + sha1.toUpperCase(Locale.ROOT);
  }

  public boolean nativeOnly() {
    return sha256.isEmpty() && !sha1.isEmpty();
  }

  private static String verifier(String algorithm, String password) {
    MessageDigest digest = Hashes.digest(algorithm);
    return HexFormat.of()
        .formatHex(digest.digest(digest.digest(password.getBytes(StandardCharsets.UTF_8))));
  }
}
