package io.polarj.sql.session;

import io.polarj.engine.api.LogPosition;
import io.polarj.sql.metadata.variable.SystemVariable;
import io.polarj.sql.metadata.variable.VariableValues;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.Collection;
import java.util.Objects;

/** Encodes the value of a {@code SessionState} entry for {@link StateReader}. */
public final class StateWriter {
  static final int NULL_LENGTH = -1;

  /** The types of SQL values. */
  enum Tag {
    NULL,
    LONG,
    DECIMAL,
    DOUBLE,
    TEXT,
    BYTES,
    DATE,
    DATETIME,
    TIME
  }

  private ByteBuffer out = ByteBuffer.allocate(128);

  private ByteBuffer reserve(int bytes) {
    if (out.remaining() < bytes) {
      int needed = Math.addExact(out.position(), bytes);
      out = ByteBuffer.allocate(Math.max(needed, out.capacity() * 2)).put(out.flip());
    }
    return out;
  }

  public StateWriter flag(boolean value) {
    reserve(1).put((byte) (value ? 1 : 0));
    return this;
  }

  public StateWriter integer(int value) {
    reserve(Integer.BYTES).putInt(value);
    return this;
  }

  public StateWriter number(long value) {
    reserve(Long.BYTES).putLong(value);
    return this;
  }

  /** Accepts null. */
  public StateWriter bytes(byte[] value) {
    if (value == null) {
      return integer(NULL_LENGTH);
    }
    reserve(Integer.BYTES + value.length).putInt(value.length).put(value);
    return this;
  }

  /** Accepts null. Writes UTF-16 units, because text keeps invalid bytes as lone surrogates. */
  public StateWriter text(String value) {
    if (value == null) {
      return integer(NULL_LENGTH);
    }
    integer(value.length()).reserve(Math.multiplyExact(Character.BYTES, value.length()));
    for (int i = 0; i < value.length(); i++) {
      out.putChar(value.charAt(i));
    }
    return this;
  }

  /** Accepts null. */
  public StateWriter constant(Enum<?> value) {
    return text(value == null ? null : value.name());
  }

  public StateWriter position(LogPosition position) {
    return number(position.lsn()).number(position.timeline());
  }

  /** The value of a user or system variable. */
  public StateWriter value(Object value) {
    return switch (value) {
      case null -> tag(Tag.NULL);
      case Long number -> tag(Tag.LONG).number(number);
      case BigDecimal number -> tag(Tag.DECIMAL).text(number.toString());
      case Double number -> tag(Tag.DOUBLE).number(Double.doubleToLongBits(number));
      case Float number -> value(number.doubleValue());
      case String text -> tag(Tag.TEXT).text(text);
      case byte[] bytes -> tag(Tag.BYTES).bytes(bytes);
      case LocalDate date -> tag(Tag.DATE).text(date.toString());
      case LocalDateTime time -> tag(Tag.DATETIME).text(time.toString());
      case Duration time -> tag(Tag.TIME).number(time.toNanos());
      default -> value(value.toString());
    };
  }

  /** Writes those of the variables that differ from their built-in defaults. */
  public StateWriter variables(VariableValues values, Collection<SystemVariable<?>> variables) {
    for (SystemVariable<?> variable : variables) {
      if (!Objects.equals(values.get(variable), variable.initial())) {
        text(variable.name()).value(values.toSql(variable));
      }
    }
    return text(null);
  }

  private StateWriter tag(Tag tag) {
    reserve(1).put((byte) tag.ordinal());
    return this;
  }

  public byte[] toBytes() {
    return Arrays.copyOf(out.array(), out.position());
  }
}
