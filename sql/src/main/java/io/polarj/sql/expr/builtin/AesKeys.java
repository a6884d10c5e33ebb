package io.polarj.sql.expr.builtin;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.function.StringArguments;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.KDF;
import javax.crypto.Mac;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.NullMarked;

/** Derives the key of an AES function from its arguments, as MySQL does. */
@NullMarked
final class AesKeys {
  private static final int SECRET = 1;
  private static final int METHOD = 3;
  private static final int SALT = 4;
  private static final int INFO_OR_ITERATIONS = 5;
  private static final int OPTION_LIMIT_BYTES = 256;
  private static final int ITERATIONS_LIMIT_BYTES = 6;
  private static final int MIN_ITERATIONS = 1000;
  private static final int MAX_ITERATIONS = 65_535;
  private static final int ITERATIONS_PER_CHECK = 256;
  private static final Pattern LEADING_NUMBER = Pattern.compile("\\s*\\+?(\\d+)");

  private AesKeys() {}

  static byte[] derive(StringArguments call, int keyBytes) throws GeneralSecurityException {
    byte[] secret = call.bytes(SECRET);
    if (call.count() <= METHOD) {
      if (secret.length > keyBytes) {
        call.context().session().warnings().warn(SqlError.AES_KEY_SIZE, keyBytes);
      }
      return folded(secret, keyBytes);
    }
    return switch (text(option(call, METHOD, OPTION_LIMIT_BYTES))) {
      case "hkdf" ->
          KDF.getInstance("HKDF-SHA512")
              .deriveData(
                  HKDFParameterSpec.ofExtract()
                      .addIKM(secret)
                      .addSalt(option(call, SALT, OPTION_LIMIT_BYTES))
                      .thenExpand(option(call, INFO_OR_ITERATIONS, OPTION_LIMIT_BYTES), keyBytes));
      case "pbkdf2_hmac" -> {
        byte[] salt = option(call, SALT, OPTION_LIMIT_BYTES);
        byte[] key = pbkdf2(secret, salt, iterations(call), call.context()::checkInterrupted);
        yield Arrays.copyOf(key, keyBytes);
      }
      default -> throw SqlError.AES_INVALID_KDF_NAME.with();
    };
  }

  /** Without a derivation function, a secret that is too long is folded onto itself with XOR. */
  private static byte[] folded(byte[] secret, int keyBytes) {
    byte[] key = new byte[keyBytes];
    for (int i = 0; i < secret.length; i++) {
      key[i % keyBytes] ^= secret[i];
    }
    return key;
  }

  /** Empty if the call omits the argument. */
  private static byte[] option(StringArguments call, int index, int limitBytes) {
    if (index >= call.count()) {
      return new byte[0];
    }
    if (call.isNull(index) || call.bytes(index).length >= limitBytes) {
      throw SqlError.AES_INVALID_KDF_OPTION_SIZE.with(limitBytes);
    }
    return call.bytes(index);
  }

  private static int iterations(StringArguments call) {
    if (call.count() <= INFO_OR_ITERATIONS) {
      return MIN_ITERATIONS;
    }
    Matcher number =
        LEADING_NUMBER.matcher(text(option(call, INFO_OR_ITERATIONS, ITERATIONS_LIMIT_BYTES)));
    int iterations = number.lookingAt() ? Integer.parseInt(number.group(1)) : 0;
    if (iterations < MIN_ITERATIONS || iterations > MAX_ITERATIONS) {
      throw SqlError.AES_INVALID_KDF_ITERATIONS.with();
    }
    return iterations;
  }

  /**
   * The first block of PBKDF2 with HMAC-SHA-512. The JDK's implementation takes neither a binary
   * password nor an empty salt.
   */
  private static byte[] pbkdf2(
      byte[] secret, byte[] salt, int iterations, Runnable checkInterrupted)
      throws GeneralSecurityException {
    Mac mac = Mac.getInstance("HmacSHA512");
    // HMAC pads its key with zeros, so one zero byte stands for the empty key that the JDK refuses.
    mac.init(new SecretKeySpec(secret.length == 0 ? new byte[1] : secret, mac.getAlgorithm()));
    mac.update(salt);
    byte[] round = mac.doFinal(new byte[] {0, 0, 0, 1});
    byte[] block = round.clone();
    for (int i = 1; i < iterations; i++) {
      if (i % ITERATIONS_PER_CHECK == 0) {
        checkInterrupted.run();
      }
      round = mac.doFinal(round);
      for (int j = 0; j < block.length; j++) {
        block[j] ^= round[j];
      }
    }
    return block;
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }
}
