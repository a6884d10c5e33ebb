package io.polarj.sql.expr.builtin;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.function.StringArguments;
import io.polarj.sql.metadata.variable.AesMode;
import io.polarj.sql.metadata.variable.AesMode.Chaining;
import io.polarj.sql.metadata.variable.Variables;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.crypto.BadPaddingException;
import javax.crypto.Cipher;
import javax.crypto.IllegalBlockSizeException;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One call of AES_ENCRYPT or AES_DECRYPT, in the session's block_encryption_mode. */
@NullMarked
final class AesCall {
  private static final int BLOCK_BYTES = 16;
  private static final int VECTOR = 2;

  /** The bytes between two checks for KILL in CFB1, which encrypts a block for every bit. */
  private static final int CHECKED_BYTES = 4096;

  private final StringArguments arguments;
  private final AesMode mode;
  private final int direction;

  private AesCall(StringArguments arguments, int direction) {
    this.arguments = arguments;
    this.mode = arguments.context().settings().variable(Variables.BLOCK_ENCRYPTION_MODE);
    this.direction = direction;
  }

  static byte @Nullable [] encrypt(StringArguments arguments) {
    return new AesCall(arguments, Cipher.ENCRYPT_MODE).result();
  }

  static byte @Nullable [] decrypt(StringArguments arguments) {
    return new AesCall(arguments, Cipher.DECRYPT_MODE).result();
  }

  private byte @Nullable [] result() {
    if (arguments.isNull(0) || arguments.isNull(1)) {
      return null;
    }
    byte[] input = arguments.bytes(0);
    try {
      byte[] vector = vector();
      SecretKeySpec key = new SecretKeySpec(AesKeys.derive(arguments, mode.keyBits() / 8), "AES");
      return switch (mode.chaining()) {
        // ECB is weak, but it is MySQL's default, and stored values depend on it.
        case ECB -> padded(cipher("AES/ECB/PKCS5Padding", key, vector), input);
        case CBC -> padded(cipher("AES/CBC/PKCS5Padding", key, vector), input);
        case CFB1 -> cfb1(key, vector, input);
        case CFB8 -> cipher("AES/CFB8/NoPadding", key, vector).doFinal(input);
        case CFB128 -> cipher("AES/CFB/NoPadding", key, vector).doFinal(input);
        case OFB -> cipher("AES/OFB/NoPadding", key, vector).doFinal(input);
      };
    } catch (BadPaddingException | IllegalBlockSizeException e) {
      return null; // A wrong key or invalid ciphertext yields NULL, as in MySQL.
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the Java runtime lacks an algorithm for " + mode, e);
    }
  }

  /** The initialization vector, which is empty for ECB. */
  private byte[] vector() {
    if (mode.chaining() == Chaining.ECB) {
      if (arguments.count() == VECTOR + 1) {
        arguments.context().session().warnings().warn(SqlError.ARGUMENT_IGNORED, "IV");
      }
      return new byte[0];
    }
    if (arguments.count() <= VECTOR) {
      throw SqlError.WRONG_PARAMCOUNT_TO_NATIVE_FCT.with(arguments.function());
    }
    if (arguments.isNull(VECTOR) || arguments.bytes(VECTOR).length < BLOCK_BYTES) {
      throw SqlError.AES_INVALID_IV.with(arguments.function(), BLOCK_BYTES);
    }
    return Arrays.copyOf(arguments.bytes(VECTOR), BLOCK_BYTES);
  }

  private Cipher cipher(String transformation, SecretKeySpec key, byte[] vector)
      throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance(transformation);
    cipher.init(direction, key, vector.length == 0 ? null : new IvParameterSpec(vector));
    return cipher;
  }

  /** A padded ciphertext has at least one block. */
  private byte @Nullable [] padded(Cipher cipher, byte[] input) throws GeneralSecurityException {
    return direction == Cipher.DECRYPT_MODE && input.length == 0 ? null : cipher.doFinal(input);
  }

  /** Cipher feedback of single bits, which the JDK lacks. */
  private byte[] cfb1(SecretKeySpec key, byte[] register, byte[] input)
      throws GeneralSecurityException {
    Cipher block = Cipher.getInstance("AES/ECB/NoPadding");
    block.init(Cipher.ENCRYPT_MODE, key);
    byte[] stream = new byte[BLOCK_BYTES];
    byte[] output = new byte[input.length];
    for (int i = 0; i < input.length; i++) {
      if (i % CHECKED_BYTES == 0) {
        arguments.context().checkInterrupted();
      }
      for (int bit = 7; bit >= 0; bit--) {
        block.update(register, 0, BLOCK_BYTES, stream);
        int in = (input[i] >> bit) & 1;
        int out = in ^ ((stream[0] >> 7) & 1);
        output[i] |= (byte) (out << bit);
        shiftIn(register, direction == Cipher.ENCRYPT_MODE ? out : in);
      }
    }
    return output;
  }

  private static void shiftIn(byte[] register, int bit) {
    int carry = bit;
    for (int i = register.length - 1; i >= 0; i--) {
      int shifted = ((register[i] & 0xff) << 1) | carry;
      register[i] = (byte) shifted;
      carry = shifted >> 8;
    }
  }
}
