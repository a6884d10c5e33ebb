package io.polarj.sql.protocol.reply;

import io.polarj.engine.schema.CharacterSet;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.expr.ValueText;
import io.polarj.sql.metadata.variable.CharsetVariables;
import io.polarj.sql.session.Session;
import io.polarj.sql.value.charset.TextCodec;
import io.polarj.sql.value.type.ReportedType;
import io.polarj.sql.value.type.ResultColumn;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Encodes names, messages and text values as character_set_results asks.
 *
 * @param results null or binary to send each column in its own character set
 */
public record ResultEncoding(CharacterSet results) {
  public static ResultEncoding of(Session session) {
    return new ResultEncoding(session.variable(CharsetVariables.CHARACTER_SET_RESULTS));
  }

  /** Encodes a name or an error message. */
  byte[] metadata(String text) {
    return results == null || results == CharacterSet.UTF8MB4 || results.minBytes() > 1
        ? text.getBytes(StandardCharsets.UTF_8)
        : TextCodec.of(results).encode(text);
  }

  /** The collation that a column definition announces. */
  Collation announced(ReportedType type) {
    return converts(type) ? results.defaultCollation() : type.collation();
  }

  /** The length that a column definition announces. */
  long length(ReportedType type) {
    return converts(type) ? type.lengthIn(results.defaultCollation()) : type.length();
  }

  private boolean converts(ReportedType type) {
    return results != null && type.collation() != Collation.BINARY;
  }

  /** Returns the row with its text encoded. Text arrives as strings or as stored UTF-8. */
  public Object[] row(List<ResultColumn> columns, Object[] row) {
    Object[] values = withoutPlaceholders(columns, row);
    if (results == CharacterSet.UTF8MB4) {
      return values;
    }
    Object[] encoded = values.clone();
    for (int i = 0; i < values.length; i++) {
      ColumnType type = columns.get(i).type();
      if (type.collation() != Collation.BINARY) {
        TextCodec codec =
            TextCodec.of(
                results == null || results == CharacterSet.BINARY
                    ? type.collation().characterSet()
                    : results);
        encoded[i] =
            switch (values[i]) {
              case byte[] utf8 -> codec.fromUtf8(utf8);
              case String text -> codec.encode(ValueText.of(text, type));
              case null, default -> values[i];
            };
      }
    }
    return encoded;
  }

  /** A character that Unicode lacks reaches the client only in its own character set. */
  private Object[] withoutPlaceholders(List<ResultColumn> columns, Object[] row) {
    Object[] values = row;
    for (int i = 0; i < row.length && results != null && results != CharacterSet.BINARY; i++) {
      CharacterSet own = columns.get(i).type().collation().characterSet();
      if (own == results || own == CharacterSet.BINARY || own.isUnicode()) {
        continue;
      }
      Object value =
          row[i] instanceof byte[] utf8 ? new String(utf8, StandardCharsets.UTF_8) : row[i];
      if (value instanceof String text && TextCodec.of(own).hasPlaceholder(text)) {
        values = values == row ? row.clone() : values;
        values[i] = TextCodec.of(own).toUnicode(text);
      }
    }
    return values;
  }
}
