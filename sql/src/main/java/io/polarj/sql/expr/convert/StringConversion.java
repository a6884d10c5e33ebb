package io.polarj.sql.expr.convert;

import io.polarj.engine.schema.CharacterSet;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.expr.Converter;
import io.polarj.sql.expr.Values;
import io.polarj.sql.value.charset.TextCodec;
import io.polarj.sql.value.type.Derivation;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.List;
import java.util.function.Function;

/**
 * Converts an operand to a string in a given collation: a byte array for {@code binary}, else a
 * String that holds only characters of the collation's character set.
 */
public final class StringConversion {
  private StringConversion() {}

  /** The operand's bytes in its own character set. */
  public static Converter toBytes(ColumnType source) {
    TextCodec codec = TextCodec.of(source.collation());
    return Coercion.STRING
        .from(source)
        .andThen((value, context) ->
            value instanceof byte[] ? value : codec.encode(Values.toText(value)));
  }

  /** The conversion to the collation that the operands share. Losing a character is error 1267. */
  public static Converter implicit(ColumnType source, Collation target, String operation) {
    return lossless(
        source,
        target,
        _ -> Derivation.illegalMix(List.of(MySqlTypes.string(0, target), source), operation));
  }

  /** The conversion to the collation of another argument. Losing a character is error 3854. */
  public static Converter dependent(ColumnType source, Collation target) {
    CharacterSet from = source.collation().characterSet();
    return lossless(
        source,
        target,
        text ->
            SqlError.CANNOT_CONVERT_STRING.with(
                TextCodec.of(from).describe(text),
                from.sqlName(),
                target.characterSet().sqlName()));
  }

  private static Converter lossless(
      ColumnType source, Collation target, Function<String, SqlException> missingCharacter) {
    if (target == Collation.BINARY) {
      return toBytes(source);
    }
    CharacterSet to = target.characterSet();
    TextCodec from = TextCodec.of(source.collation());
    CharacterSet own = source.collation().characterSet();
    if (MySqlTypes.isText(source.kind())
        && (to == own || (to == CharacterSet.UTF8MB4 && own.isUnicode()))) {
      return Coercion.STRING.from(source);
    }
    TextCodec codec = TextCodec.of(to);
    return Coercion.STRING
        .from(source)
        .andThen((value, context) -> {
          String text =
              value instanceof byte[] bytes
                  ? codec.reinterpret(bytes)
                  : from.toUnicode(Values.toText(value));
          if (codec.firstLost(text, value instanceof byte[] ? codec : from) < 0) {
            return text;
          }
          throw value instanceof byte[]
              ? SqlError.CANNOT_CONVERT_STRING.with(codec.describe(text), "binary", to.sqlName())
              : missingCharacter.apply(text);
        });
  }

  /**
   * CAST and CONVERT: a missing character becomes a question mark. Invalid bytes give NULL in
   * strict mode, and otherwise end the text.
   */
  static Converter explicit(ColumnType source, Collation target) {
    if (target == Collation.BINARY) {
      return toBytes(source);
    }
    TextCodec codec = TextCodec.of(target);
    return Coercion.STRING
        .from(source)
        .andThen((value, context) -> {
          if (!(value instanceof byte[] bytes)) {
            return codec.convert(Values.toText(value), TextCodec.of(source.collation()));
          }
          String text = codec.reinterpret(bytes);
          if (codec.firstInvalid(text) < 0) {
            return text;
          }
          context.warnOrThrow(
              SqlError.INVALID_CHARACTER_STRING,
              target.characterSet().sqlName(),
              codec.invalidBytes(text));
          return context.settings().strictMode() ? null : codec.validPrefix(bytes);
        });
  }
}
