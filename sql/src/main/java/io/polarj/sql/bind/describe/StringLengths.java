package io.polarj.sql.bind.describe;

import io.polarj.sql.value.type.ReportedType;
import io.polarj.sql.value.type.ReportedType.Code;
import org.jspecify.annotations.NullMarked;

/**
 * The reported types of calls that return strings. The length decides between VARCHAR and the kinds
 * of TEXT. A function of a fixed length needs no rule here.
 */
@NullMarked
final class StringLengths {
  /** The length of a result that can have any length. */
  static final long UNBOUNDED = 1 << 24;

  private static final int AES_BLOCK = 16;
  private static final int BASE64_LINE = 76;

  private StringLengths() {}

  static ReportedType of(Call call) {
    return switch (call.name()) {
      case "DATE_ADD",
          "DATE_SUB",
          "ADDDATE",
          "SUBDATE",
          "TIMESTAMPADD",
          "ADDTIME",
          "SUBTIME",
          "+",
          "-" ->
          call.unrefined().with(Code.CHAR);
      case "BIT_AND", "BIT_OR", "BIT_XOR" ->
          call.string(call.length(0) + 1).asStored().withSign(true);
      default -> {
        long length = length(call);
        yield length < 0 ? call.unrefined() : call.string(length);
      }
    };
  }

  /** In characters, or -1 for that of the computed type. */
  private static long length(Call call) {
    return switch (call.name()) {
      case "UPPER", "UCASE", "LOWER", "LCASE", "LTRIM", "RTRIM", "REVERSE" -> call.length(0);
      case "SUBSTRING_INDEX", "JSON_UNQUOTE", "BINARY", "COLLATE" -> call.length(0);
      case "~", "<<", ">>" -> call.length(0);
      case "&", "|", "^" -> Math.max(call.length(0), call.length(1));
      case "REGEXP_SUBSTR" -> call.first().characters();
      case "TRIM" -> call.length(2);
      case "LEFT", "RIGHT" -> limited(call.length(0), call, 1);
      case "SUBSTRING" -> limited(fromPosition(call), call, 2);
      case "CONCAT", "||" -> call.lengthsFrom(0).sum();
      case "CONCAT_WS" -> call.lengthsFrom(1).sum() + (call.count() - 2) * call.length(0);
      case "ELT" -> call.lengthsFrom(1).max().orElseThrow();
      case "MAKE_SET" -> call.lengthsFrom(1).sum() + call.count() - 2;
      case "EXPORT_SET" ->
          Long.SIZE * Math.max(call.length(1), call.length(2))
              + (Long.SIZE - 1) * (call.count() > 3 ? call.length(3) : 1);
      case "INSERT" -> call.length(0) + call.length(3);
      case "REPLACE" -> call.length(0) * Math.clamp(call.length(2) - 1, 1, Integer.MAX_VALUE);
      case "REPEAT" -> counted(call, 1, call.length(0));
      case "LPAD", "RPAD" -> counted(call, 1, 1);
      case "SPACE" -> counted(call, 0, 1);
      case "QUOTE" -> Math.max(4, 2 * call.length(0) + 2);
      case "JSON_QUOTE" -> 6 * call.length(0) + 2;
      case "SOUNDEX" -> Math.max(4, call.length(0));
      case "FORMAT" -> call.length(0) + call.length(0) / 3 + 32;
      case "DATE_FORMAT", "TIME_FORMAT", "FROM_UNIXTIME" ->
          call.constants().get(1) instanceof String format
              ? formatted(format)
              : 10 * call.length(1);
      case "DAYNAME", "MONTHNAME" -> 9;
      case "DATABASE", "SCHEMA" -> 34;
      case "JSON_VALUE" -> 512;
      case "CURRENT_ROLE", "EXTRACTVALUE", "UPDATEXML", "JSON_PRETTY", "UNCOMPRESS" -> UNBOUNDED;
      case "REGEXP_REPLACE", "ST_ASTEXT", "ST_ASWKT" -> UNBOUNDED;
      default -> call.count() == 0 ? -1 : encoded(call, call.first().length());
    };
  }

  private static long encoded(Call call, long bytes) {
    return switch (call.name()) {
      case "HEX" -> call.first().isNumber() ? 16 : 2 * bytes;
      case "UNHEX" -> Math.ceilDiv(bytes, 2);
      case "TO_BASE64" -> {
        long characters = 4 * Math.ceilDiv(bytes, 3);
        yield characters + Math.max(0, characters - 1) / BASE64_LINE;
      }
      case "FROM_BASE64" -> bytes * 3 / 4;
      case "AES_ENCRYPT" -> (bytes / AES_BLOCK + 1) * AES_BLOCK;
      case "AES_DECRYPT" -> call.first().characters();
      case "COMPRESS" -> bytes + (bytes >> 12) + (bytes >> 14) + (bytes >> 25) + 18;
      case "SHA2" -> digestDigits(call);
      default -> -1;
    };
  }

  private static long digestDigits(Call call) {
    Long bits = call.integer(1);
    return bits == null ? 128 : bits == 224 || bits == 384 || bits == 512 ? bits / 4 : 64;
  }

  private static long limited(long length, Call call, int index) {
    Long limit = call.integer(index);
    return limit == null ? length : Math.clamp(limit, 0, length);
  }

  private static long fromPosition(Call call) {
    long length = call.length(0);
    Long position = call.integer(1);
    if (position == null) {
      return length;
    }
    long rest = position < 0 ? -position : length - position + 1;
    return rest < 0 || rest > length ? 0 : rest;
  }

  private static long counted(Call call, int index, long unit) {
    Long count = call.integer(index);
    return count == null || count < 0 ? UNBOUNDED : unit * Math.min(count, Integer.MAX_VALUE);
  }

  private static long formatted(String format) {
    long length = 0;
    for (int i = 0; i < format.length(); i++) {
      length += format.charAt(i) == '%' && i + 1 < format.length() ? field(format.charAt(++i)) : 1;
    }
    return length;
  }

  private static int field(char code) {
    return switch (code) {
      case 'M', 'W' -> 64;
      case 'a', 'b' -> 32;
      case 'r' -> 11;
      case 'T' -> 8;
      case 'H', 'k' -> 7;
      case 'f' -> 6;
      case 'D', 'Y', 'x', 'X' -> 4;
      case 'j' -> 3;
      default -> "UuVvymdhIilpSsce".indexOf(code) < 0 ? 1 : 2;
    };
  }
}
