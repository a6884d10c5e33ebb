package io.polarj.sql.protocol.reply;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.Temporals;
import io.polarj.sql.protocol.packet.PacketWriter;
import io.polarj.sql.value.temporal.DateFields;
import io.polarj.sql.value.type.ResultColumn;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;

/**
 * Rows of COM_STMT_EXECUTE and COM_STMT_FETCH: a null bitmap and values in the binary form of their
 * type.
 */
public final class BinaryRowWriter implements RowWriter {
  @Override
  public void write(PacketWriter out, List<ResultColumn> columns, Object[] values) {
    out.begin().writeByte(0);
    for (int at = 0; at < (values.length + 9) / 8; at++) {
      int bits = 0;
      for (int bit = 0; bit < 8; bit++) {
        int column = at * 8 + bit - 2;
        if (column >= 0 && column < values.length && values[column] == null) {
          bits |= 1 << bit;
        }
      }
      out.writeByte(bits);
    }
    for (int i = 0; i < values.length; i++) {
      if (values[i] != null) {
        writeValue(out, columns.get(i), values[i]);
      }
    }
    out.end();
  }

  private static void writeValue(PacketWriter out, ResultColumn column, Object value) {
    switch (column.reported().code()) {
      case TINYINT -> out.writeByte((int) integer(value, column, Byte.SIZE));
      case SMALLINT, YEAR -> out.writeShort((int) integer(value, column, Short.SIZE));
      case MEDIUMINT, INT -> out.writeInt((int) integer(value, column, Integer.SIZE));
      case BIGINT -> out.writeLong(integer(value));
      case FLOAT -> out.writeInt(Float.floatToRawIntBits(((Number) value).floatValue()));
      case DOUBLE -> out.writeLong(Double.doubleToRawLongBits(((Number) value).doubleValue()));
      case DATE -> writeDateTime(out, ((LocalDate) value).atStartOfDay());
      case DATETIME, TIMESTAMP -> writeDateTime(out, (LocalDateTime) value);
      case TIME -> writeTime(out, (Duration) value);
      default -> TextRowWriter.writeValue(out, column, value);
    }
  }

  private static long integer(Object value) {
    return value instanceof Boolean truth ? (truth ? 1 : 0) : ((Number) value).longValue();
  }

  /** A reported type can be narrower than that of the values, so this refuses to cut off bits. */
  private static long integer(Object value, ResultColumn column, int bits) {
    long number = integer(value);
    long offset = column.reported().unsigned() ? 0 : 1L << (bits - 1);
    if ((number + offset) >>> bits != 0) {
      throw SqlError.DATA_OUT_OF_RANGE.with(column.reported().code(), column.name());
    }
    return number;
  }

  private static void writeDateTime(PacketWriter out, LocalDateTime value) {
    int micros = value.getNano() / 1000;
    boolean midnight = value.toLocalTime().toNanoOfDay() == 0;
    if (midnight && Temporals.isZero(value.toLocalDate())) {
      out.writeByte(0);
      return;
    }
    DateFields date = DateFields.of(value);
    out.writeByte(midnight ? 4 : micros == 0 ? 7 : 11).writeShort(date.year());
    out.writeByte(date.month()).writeByte(date.day());
    if (midnight) {
      return;
    }
    out.writeByte(value.getHour()).writeByte(value.getMinute()).writeByte(value.getSecond());
    if (micros != 0) {
      out.writeInt(micros);
    }
  }

  private static void writeTime(PacketWriter out, Duration value) {
    Duration magnitude = value.abs();
    int micros = magnitude.toNanosPart() / 1000;
    if (magnitude.isZero()) {
      out.writeByte(0);
      return;
    }
    out.writeByte(micros == 0 ? 8 : 12).writeByte(value.isNegative() ? 1 : 0);
    out.writeInt((int) magnitude.toDays()).writeByte(magnitude.toHoursPart());
    out.writeByte(magnitude.toMinutesPart()).writeByte(magnitude.toSecondsPart());
    if (micros != 0) {
      out.writeInt(micros);
    }
  }
}
