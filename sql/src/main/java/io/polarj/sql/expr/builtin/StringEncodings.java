package io.polarj.sql.expr.builtin;

import static io.polarj.sql.expr.function.FunctionRegistry.alias;
import static io.polarj.sql.expr.function.StringFunction.Parameter.BITS;
import static io.polarj.sql.expr.function.StringFunction.Parameter.BYTES;
import static io.polarj.sql.expr.function.StringFunction.Parameter.INTEGER;
import static io.polarj.sql.expr.function.StringFunction.Parameter.OPTION;
import static io.polarj.sql.expr.function.StringFunction.Parameter.STRING;
import static io.polarj.sql.expr.function.StringFunction.define;
import static io.polarj.sql.expr.function.StringFunction.defineLenient;

import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.platform.Hashes;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.Converter;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.Values;
import io.polarj.sql.expr.convert.Coercion;
import io.polarj.sql.expr.convert.StringConversion;
import io.polarj.sql.expr.function.CallCompiler;
import io.polarj.sql.expr.function.FunctionRegistry;
import io.polarj.sql.expr.function.StringArguments;
import io.polarj.sql.expr.function.StringFunction.Result;
import io.polarj.sql.value.charset.TextCodec;
import io.polarj.sql.value.type.Derivation;
import io.polarj.sql.value.type.MySqlTypes;
import java.io.ByteArrayOutputStream;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import org.apache.calcite.rex.RexCall;

/** The functions on the bytes of a string: lengths, hexadecimal, Base64, quoting and digests. */
final class StringEncodings {
  private static final Base64.Encoder BASE64 = Base64.getMimeEncoder(76, new byte[] {'\n'});
  private static final Pattern WHITE_SPACE = Pattern.compile("\\s");
  private static final Pattern BASE64_TEXT = Pattern.compile("[A-Za-z0-9+/]*+={0,2}");

  private StringEncodings() {}

  static void register() {
    define("LENGTH", Result.INTEGER, List.of(BYTES), a -> (long) a.bytes(0).length);
    alias("OCTET_LENGTH", "LENGTH");
    define("BIT_LENGTH", Result.INTEGER, List.of(BYTES), a -> 8L * a.bytes(0).length);
    define(
        "ASCII",
        Result.INTEGER,
        List.of(BYTES),
        a -> a.bytes(0).length == 0 ? 0L : a.bytes(0)[0] & 0xffL);
    define("ORD", Result.INTEGER, List.of(STRING), StringEncodings::ord);
    defineLenient(
        "CHAR",
        1,
        -1,
        (derivation, types) -> Result.binary(4L * types.size()).infer(derivation, types),
        List.of(BITS),
        StringEncodings::characters);
    FunctionRegistry.strict(
        "HEX", 1, 1, StringEncodings::hexType, (CallCompiler) StringEncodings::hex);
    define(
        "UNHEX",
        (derivation, types) ->
            Result.binary(MySqlTypes.length(types.getFirst())).infer(derivation, types),
        List.of(OPTION),
        StringEncodings::unhex);
    define(
        "TO_BASE64",
        (_, types) -> base64Type(types.getFirst()),
        List.of(BYTES),
        a -> a.fits(a.bytes(0).length * 4.0 / 3) ? BASE64.encodeToString(a.bytes(0)) : null);
    define(
        "FROM_BASE64",
        (derivation, types) ->
            Result.binary(MySqlTypes.length(types.getFirst())).infer(derivation, types),
        List.of(OPTION),
        StringEncodings::fromBase64);
    defineLenient(
        "QUOTE", 1, 1, StringEncodings::quoteType, List.of(STRING), StringEncodings::quote);
    define("CRC32", (_, _) -> MySqlTypes.UNSIGNED_BIGINT, List.of(BYTES), StringEncodings::crc32);
    define("MD5", Result.ascii(32), List.of(BYTES), a -> digest("MD5", a.bytes(0)));
    define("SHA1", Result.ascii(40), List.of(BYTES), a -> digest("SHA-1", a.bytes(0)));
    alias("SHA", "SHA1");
    define("SHA2", Result.ascii(128), List.of(BYTES, INTEGER), StringEncodings::sha2);
  }

  private static long ord(StringArguments a) {
    return a.string(0).isEmpty()
        ? 0
        : Values.bigEndian(a.encode(Character.toString(a.string(0).codePointAt(0))));
  }

  private static byte[] characters(StringArguments a) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (int i = 0; i < a.count(); i++) {
      if (!a.isNull(i)) {
        int code = (int) a.integer(i);
        for (int at = 3 - Integer.numberOfLeadingZeros(code | 1) / 8; at >= 0; at--) {
          out.write(code >>> (8 * at));
        }
      }
    }
    return out.toByteArray();
  }

  /** Four characters for three bytes, and a line break after 76 characters. */
  private static ColumnType base64Type(ColumnType type) {
    long bytes = (long) MySqlTypes.length(type) * type.collation().characterSet().maxBytes();
    long characters = 4 * Math.ceilDiv(bytes, 3);
    return Derivation.NUMERIC.string(characters + characters / 76);
  }

  private static ColumnType hexType(List<ColumnType> types) {
    ColumnType type = types.getFirst();
    return Derivation.NUMERIC.string(
        MySqlTypes.isNumeric(type)
            ? 16
            : 2L * MySqlTypes.length(type) * type.collation().characterSet().maxBytes());
  }

  private static Expr hex(RexCall call, List<Expr> operands) {
    ColumnType type = MySqlTypes.columnType(call.getOperands().getFirst().getType());
    Converter hex =
        MySqlTypes.isNumeric(type)
            ? Coercion.BITS
                .from(type)
                .andThen((bits, context) -> Long.toHexString((Long) bits).toUpperCase(Locale.ROOT))
            : StringConversion.toBytes(type)
                .andThen(
                    (bytes, context) -> HexFormat.of().withUpperCase().formatHex((byte[]) bytes));
    return hex.applyTo(operands.getFirst());
  }

  private static byte[] unhex(StringArguments a) {
    String digits = a.string(0);
    if (!digits.chars().allMatch(HexFormat::isHexDigit)) {
      a.context().warnOrThrow(SqlError.WRONG_VALUE_FOR_TYPE, "string", "'" + digits + "'", "unhex");
      return null;
    }
    return HexFormat.of().parseHex(digits.length() % 2 == 0 ? digits : "0" + digits);
  }

  private static byte[] fromBase64(StringArguments a) {
    String text = WHITE_SPACE.matcher(a.string(0)).replaceAll("");
    return text.length() % 4 == 0 && BASE64_TEXT.matcher(text).matches()
        ? Base64.getDecoder().decode(text)
        : null;
  }

  private static ColumnType quoteType(Derivation derivation, List<ColumnType> types) {
    long length = Math.max(4, 2 * derivation.lengthOf(types.getFirst()) + 2);
    return (derivation.collation() == Collation.BINARY ? Derivation.NUMERIC : derivation)
        .string(length);
  }

  private static String quote(StringArguments a) {
    if (a.isNull(0)) {
      return "NULL";
    }
    String text =
        a.collation() == Collation.BINARY
            ? TextCodec.of(Collation.DEFAULT).decode(a.encode(a.string(0)))
            : a.string(0);
    return "'"
        + text.replace("\\", "\\\\").replace("'", "\\'").replace("\0", "\\0").replace("\032", "\\Z")
        + "'";
  }

  private static long crc32(StringArguments a) {
    CRC32 crc = new CRC32();
    crc.update(a.bytes(0));
    return crc.getValue();
  }

  private static String sha2(StringArguments a) {
    long bits = a.integer(1) == 0 ? 256 : a.integer(1);
    if (bits != 224 && bits != 256 && bits != 384 && bits != 512) {
      a.context().warnOrThrow(SqlError.WRONG_PARAMETERS_TO_NATIVE_FCT, "sha2");
      return null;
    }
    return digest("SHA-" + bits, a.bytes(0));
  }

  private static String digest(String algorithm, byte[] bytes) {
    return HexFormat.of().formatHex(Hashes.digest(algorithm).digest(bytes));
  }
}
