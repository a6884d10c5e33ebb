package io.polarj.sql.session;

import io.polarj.engine.api.LogPosition;
import io.polarj.sql.metadata.variable.SystemVariable;
import io.polarj.sql.metadata.variable.VariableCatalog;
import io.polarj.sql.metadata.variable.VariableValues;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Objects;

/** Decodes what {@link StateWriter} wrote. */
public final class StateReader {
  private final ByteBuffer in;

  public StateReader(byte[] bytes) {
    in = ByteBuffer.wrap(bytes);
  }

  public boolean hasMore() {
    return in.hasRemaining();
  }

  public boolean flag() {
    return in.get() != 0;
  }

  public int integer() {
    return in.getInt();
  }

  public long number() {
    return in.getLong();
  }

  public byte[] bytes() {
    int length = in.getInt();
    if (length == StateWriter.NULL_LENGTH) {
      return null;
    }
    byte[] bytes = new byte[Objects.checkIndex(length, in.remaining() + 1)];
    in.get(bytes);
    return bytes;
  }

  public String text() {
    int length = in.getInt();
    if (length == StateWriter.NULL_LENGTH) {
      return null;
    }
    String text = in.asCharBuffer().limit(length).toString();
    in.position(in.position() + Character.BYTES * length);
    return text;
  }

  public <E extends Enum<E>> E constant(Class<E> type) {
    String name = text();
    return name == null ? null : Enum.valueOf(type, name);
  }

  public LogPosition position() {
    return new LogPosition(number(), number());
  }

  public Object value() {
    return switch (StateWriter.Tag.values()[in.get()]) {
      case NULL -> null;
      case LONG -> number();
      case DECIMAL -> new BigDecimal(text());
      case DOUBLE -> Double.longBitsToDouble(number());
      case TEXT -> text();
      case BYTES -> bytes();
      case DATE -> LocalDate.parse(text());
      case DATETIME -> LocalDateTime.parse(text());
      case TIME -> Duration.ofNanos(number());
    };
  }

  public VariableValues variables() {
    VariableValues values = VariableValues.DEFAULTS;
    for (String name = text(); name != null; name = text()) {
      values = with(values, VariableCatalog.require(name), value());
    }
    return values;
  }

  private static <T> VariableValues with(
      VariableValues values, SystemVariable<T> variable, Object value) {
    return values.with(variable, variable.type().parse(variable.name(), value, () -> {}));
  }
}
