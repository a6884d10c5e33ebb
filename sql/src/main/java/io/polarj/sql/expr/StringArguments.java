package io.polarj.sql.expr;

import io.polarj.engine.schema.Collation;
import io.polarj.sql.charset.TextCodec;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.variable.Variables;
import java.nio.charset.StandardCharsets;

/** The converted arguments of one call of a {@link StringFunction}. */
final class StringArguments {
  /** The lowest value that max_allowed_packet can have. */
  private static final int MIN_PACKET_BYTES = 1024;

  private final String function;
  private final Object[] values;
  private final Collation collation;
  private final EvalContext context;

  StringArguments(String function, Object[] values, Collation collation, EvalContext context) {
    this.function = function;
    this.values = values;
    this.collation = collation;
    this.context = context;
  }

  String function() {
    return function;
  }

  Collation collation() {
    return collation;
  }

  EvalContext context() {
    return context;
  }

  int count() {
    return values.length;
  }

  boolean isNull(int index) {
    return values[index] == null;
  }

  String string(int index) {
    return (String) values[index];
  }

  String string(int index, String absent) {
    return index < values.length ? string(index) : absent;
  }

  byte[] bytes(int index) {
    return (byte[]) values[index];
  }

  Number number(int index) {
    return (Number) values[index];
  }

  long integer(int index) {
    return (Long) values[index];
  }

  long integer(int index, long absent) {
    return index < values.length ? integer(index) : absent;
  }

  /** The bytes of a string in the call's character set. */
  byte[] encode(String text) {
    return collation == Collation.BINARY
        ? text.getBytes(StandardCharsets.ISO_8859_1)
        : TextCodec.of(collation).encode(text);
  }

  /** Whether a result of this size is within max_allowed_packet. Warns if it is not. */
  boolean fits(double bytes) {
    long limit =
        bytes <= MIN_PACKET_BYTES || context.settings() == null
            ? MIN_PACKET_BYTES
            : context.settings().variable(Variables.MAX_ALLOWED_PACKET);
    if (bytes > limit) {
      context.lost(SqlError.WARN_ALLOWED_PACKET_OVERFLOWED, function, limit);
    }
    return bytes <= limit;
  }
}
