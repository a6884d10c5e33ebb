package io.polarj.sql.protocol.reply;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.expr.ValueText;
import io.polarj.sql.protocol.packet.PacketWriter;
import io.polarj.sql.value.type.ReportedType;
import io.polarj.sql.value.type.ReportedType.Code;
import io.polarj.sql.value.type.ResultColumn;
import java.util.List;

/** Rows of COM_QUERY: every value as text. */
public final class TextRowWriter implements RowWriter {
  private static final int NULL_MARK = 0xfb;

  @Override
  public void write(PacketWriter out, List<ResultColumn> columns, Object[] values) {
    out.begin();
    for (int i = 0; i < values.length; i++) {
      if (values[i] == null) {
        out.writeByte(NULL_MARK);
      } else {
        writeValue(out, columns.get(i), values[i]);
      }
    }
    out.end();
  }

  static void writeValue(PacketWriter out, ResultColumn column, Object value) {
    ColumnType type = column.type();
    ReportedType reported = column.reported();
    switch (value) {
      case byte[] bytes -> out.writeLengthEncoded(bytes);
      case String text when type.kind() != TypeKind.SET -> out.writeLengthEncoded(text);
      case Boolean truth -> out.writeLengthEncoded(truth ? "1" : "0");
      case Number bits when reported.code() == Code.BIT ->
          out.writeLengthEncoded(ValueText.bitBytes(bits.longValue(), (int) reported.length()));
      case Long bits when type.kind() == TypeKind.BIT ->
          out.writeLengthEncoded(Long.toUnsignedString(bits));
      case Long number when !ValueText.isZeroPadded(type) && (number >= 0 || !type.unsigned()) ->
          out.writeLengthEncodedDecimal(number);
      default -> out.writeLengthEncoded(ValueText.of(value, type));
    }
  }
}
