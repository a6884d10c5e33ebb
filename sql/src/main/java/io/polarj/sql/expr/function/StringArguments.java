package io.polarj.sql.expr.function;

import io.polarj.engine.schema.Collation;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.LargeValues;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.value.charset.TextCodec;
import java.nio.charset.StandardCharsets;

/** The converted arguments of one call of a {@link StringFunction}. */
public final class StringArguments {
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

  public String function() {
    return function;
  }

  public Collation collation() {
    return collation;
  }

  public EvalContext context() {
    return context;
  }

  public int count() {
    return values.length;
  }

  public boolean isNull(int index) {
    return values[index] == null;
  }

  public Object value(int index) {
    return values[index];
  }

  public String string(int index) {
    return (String) values[index];
  }

  public String string(int index, String absent) {
    return index < values.length ? string(index) : absent;
  }

  public byte[] bytes(int index) {
    return (byte[]) values[index];
  }

  public Number number(int index) {
    return (Number) values[index];
  }

  public long integer(int index) {
    return (Long) values[index];
  }

  public long integer(int index, long absent) {
    return index < values.length ? integer(index) : absent;
  }

  /** The bytes of a string in the call's character set. */
  public byte[] encode(String text) {
    return collation == Collation.BINARY
        ? text.getBytes(StandardCharsets.ISO_8859_1)
        : TextCodec.of(collation).encode(text);
  }

  /** Whether a result of this size is within max_allowed_packet. Warns if it is not. */
  public boolean fits(double bytes) {
    long limit =
        bytes <= MIN_PACKET_BYTES || context.settings() == null
            ? MIN_PACKET_BYTES
            : context.settings().variable(Variables.MAX_ALLOWED_PACKET);
    if (bytes > limit) {
      context.warnOrThrow(SqlError.WARN_ALLOWED_PACKET_OVERFLOWED, function, limit);
      return false;
    }
    LargeValues.expect(function, (long) bytes, context);
    return true;
  }
}
