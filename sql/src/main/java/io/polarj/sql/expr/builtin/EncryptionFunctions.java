package io.polarj.sql.expr.builtin;

import static io.polarj.sql.expr.function.FunctionRegistry.always;
import static io.polarj.sql.expr.function.FunctionRegistry.dynamic;
import static io.polarj.sql.expr.function.StringFunction.Parameter.BYTES;
import static io.polarj.sql.expr.function.StringFunction.define;
import static io.polarj.sql.expr.function.StringFunction.defineLenient;
import static io.polarj.sql.expr.function.Volatility.VOLATILE;

import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.Values;
import io.polarj.sql.expr.function.StringFunction;
import io.polarj.sql.value.type.Derivation;
import io.polarj.sql.value.type.MySqlTypes;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.List;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/** Functions that encrypt and compress. */
public final class EncryptionFunctions {
  private static final int MAX_UNCOMPRESSED = 64 << 20;
  private static final SecureRandom RANDOM = new SecureRandom();

  private EncryptionFunctions() {}

  /** Padding adds up to a block, and deflating up to a few bytes in a thousand. */
  private static ColumnType slightlyLonger(Derivation derivation, List<ColumnType> types) {
    ColumnType type = types.getFirst();
    long bytes = (long) MySqlTypes.length(type) * type.collation().characterSet().maxBytes();
    return StringFunction.Result.binary(bytes + bytes / 100 + 32).infer(derivation, types);
  }

  public static void register() {
    StringFunction.Result binary = EncryptionFunctions::slightlyLonger;
    defineLenient("AES_ENCRYPT", 2, 6, binary, List.of(BYTES), AesCall::encrypt);
    defineLenient("AES_DECRYPT", 2, 6, binary, List.of(BYTES), AesCall::decrypt);
    define("COMPRESS", binary, List.of(BYTES), a -> deflated(a.bytes(0)));
    define(
        "UNCOMPRESS",
        StringFunction.Result.binary(Integer.MAX_VALUE),
        List.of(BYTES),
        a -> inflated(a.bytes(0)));
    define(
        "UNCOMPRESSED_LENGTH",
        StringFunction.Result.INTEGER,
        List.of(BYTES),
        a -> (long) uncompressedLength(a.bytes(0)));
    dynamic(
        "RANDOM_BYTES",
        VOLATILE,
        1,
        1,
        always(MySqlTypes.binary(1024)),
        (a, c) -> {
          long length = a[0] == null ? 0 : Values.toLong(a[0]);
          if (length < 1 || length > 1024) {
            throw SqlError.DATA_OUT_OF_RANGE.with("length", "random_bytes");
          }
          byte[] bytes = new byte[(int) length];
          RANDOM.nextBytes(bytes);
          return bytes;
        });
  }

  /** Produces a four-byte little-endian length, followed by a zlib stream. */
  private static Object deflated(byte[] bytes) {
    if (bytes.length == 0) {
      return bytes;
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream(bytes.length / 2 + 16);
    for (int shift = 0; shift < 32; shift += 8) {
      out.write(bytes.length >>> shift);
    }
    try (Deflater deflater = new Deflater()) {
      deflater.setInput(bytes);
      deflater.finish();
      byte[] buffer = new byte[4096];
      while (!deflater.finished()) {
        out.write(buffer, 0, deflater.deflate(buffer));
      }
    }
    return out.toByteArray();
  }

  private static Object inflated(byte[] bytes) {
    if (bytes.length <= 4) {
      return bytes.length == 0 ? bytes : null;
    }
    int length = uncompressedLength(bytes);
    if (length > MAX_UNCOMPRESSED) {
      return null;
    }
    byte[] result = new byte[length];
    try (Inflater inflater = new Inflater()) {
      inflater.setInput(bytes, 4, bytes.length - 4);
      return inflater.inflate(result) == length ? result : null;
    } catch (DataFormatException e) {
      return null;
    }
  }

  private static int uncompressedLength(byte[] bytes) {
    return bytes.length <= Integer.BYTES
        ? 0
        : Integer.reverseBytes(ByteBuffer.wrap(bytes).getInt()) & 0x3fffffff;
  }
}
