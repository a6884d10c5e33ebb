package io.polarj.sql.protocol.reply;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.expr.ValueText;
import io.polarj.sql.protocol.packet.PacketWriter;
import io.polarj.sql.session.result.ResultColumn;
import java.util.List;

/** Rows of COM_QUERY: every value as text. */
public final class TextRowWriter implements RowWriter {
  private static final int NULL_MARK = 0xfb;

  @Override
  public void write(PacketWriter out, List<ResultColumn> columns, Object[] values) {
    out.begin();
    for (int i = 0; i < values.length; i++) {
      Object value = values[i];
      ColumnType type = columns.get(i).type();
      switch (value) {
        case null -> out.writeByte(NULL_MARK);
        case byte[] bytes -> out.writeLengthEncoded(bytes);
        case String text when type.kind() != TypeKind.SET -> out.writeLengthEncoded(text);
        case Boolean truth -> out.writeLengthEncoded(truth ? "1" : "0");
        case Long bits when type.kind() == TypeKind.BIT ->
            out.writeLengthEncoded(ValueText.bitBytes(bits, type.length()));
        case Long number when !ValueText.isZeroPadded(type) && (number >= 0 || !type.unsigned()) ->
            out.writeLengthEncodedDecimal(number);
        default -> out.writeLengthEncoded(ValueText.of(value, type));
      }
    }
    out.end();
  }
}
