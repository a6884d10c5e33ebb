package io.polarj.sql.exec.load;

import io.polarj.engine.schema.CharacterSet;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.ValueText;
import io.polarj.sql.metadata.program.OutputFile;
import io.polarj.sql.value.charset.TextCodec;
import io.polarj.sql.value.type.MySqlTypes;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Writes result rows as SELECT ... INTO OUTFILE and DUMPFILE do. Not thread-safe. */
public final class FieldWriter {
  /** After the escape character, these stand for other characters. */
  private static final String ESCAPE_LETTERS = "ntrb0ZN";

  private static final String NUMBER_CHARACTERS = ".0123456789e+-";
  private static final int NONE = -1;

  private final OutputFile.Text format;
  private final List<ColumnType> types;
  private final String nullText;
  private final String lineEnd;
  private final int escape;
  private final int quote;
  private final int fieldEnd;
  private final boolean ambiguous;

  public FieldWriter(OutputFile file, List<ColumnType> types) {
    this.types = types;
    format =
        file instanceof OutputFile.Text text
            ? text
            : new OutputFile.Text(file.name(), null, "", "", false, "", "", "");
    nullText =
        file instanceof OutputFile.Dump
            ? "\0"
            : format.escape().isEmpty() ? "NULL" : format.escape() + "N";
    lineEnd = format.lineEnd().isEmpty() ? format.fieldEnd() : format.lineEnd();
    escape = first(format.escape());
    quote = first(format.quote());
    fieldEnd = first(format.fieldEnd());
    ambiguous = hasAmbiguousTerminator();
    if (format.charset() != null && format.charset().minBytes() > 1) {
      throw SqlError.NOT_SUPPORTED_YET.with("INTO OUTFILE in " + format.charset().sqlName());
    }
    if (file instanceof OutputFile.Text
        && fieldEnd == NONE
        && quote == NONE
        && types.stream().noneMatch(FieldWriter::isLarge)) {
      throw SqlError.NOT_SUPPORTED_YET.with("INTO OUTFILE with fixed-width fields");
    }
  }

  private static int first(String delimiter) {
    return delimiter.isEmpty() ? NONE : delimiter.charAt(0);
  }

  private static boolean isLarge(ColumnType type) {
    return switch (type.kind()) {
      case TINYTEXT,
          TEXT,
          MEDIUMTEXT,
          LONGTEXT,
          JSON,
          TINYBLOB,
          BLOB,
          MEDIUMBLOB,
          LONGBLOB,
          GEOMETRY ->
          true;
      default -> false;
    };
  }

  /** Whether the field terminator can be confused with a part of a value. */
  public boolean isAmbiguous() {
    return ambiguous;
  }

  private boolean hasAmbiguousTerminator() {
    return (quote == NONE && ESCAPE_LETTERS.indexOf(fieldEnd) >= 0)
        || (NUMBER_CHARACTERS.indexOf(fieldEnd) >= 0
            && types.stream().anyMatch(type -> !isQuoted(type) && MySqlTypes.isNumeric(type)));
  }

  private boolean isQuoted(ColumnType type) {
    return quote != NONE
        && !(format.quotesOnlyStrings() && fieldEnd != NONE && MySqlTypes.isNumeric(type));
  }

  public void write(Object[] row, OutputStream out) throws IOException {
    delimiter(format.lineStart(), out);
    for (int i = 0; i < types.size(); i++) {
      delimiter(i == 0 ? "" : format.fieldEnd(), out);
      if (row[i] == null) {
        delimiter(nullText, out);
        continue;
      }
      String enclosure = isQuoted(types.get(i)) ? format.quote() : "";
      delimiter(enclosure, out);
      value(row[i], types.get(i), out);
      delimiter(enclosure, out);
    }
    delimiter(lineEnd, out);
  }

  private static void delimiter(String bytes, OutputStream out) throws IOException {
    out.write(bytes.getBytes(StandardCharsets.ISO_8859_1));
  }

  private void value(Object value, ColumnType type, OutputStream out) throws IOException {
    if (value instanceof Long bits && type.kind() == TypeKind.BIT) {
      escaped(ValueText.bitBytes(bits, type.length()), type, out);
      return;
    }
    if (value instanceof byte[] bytes && !MySqlTypes.isText(type.kind())) {
      escaped(bytes, type, out);
      return;
    }
    String text =
        switch (value) {
          case byte[] utf8 -> new String(utf8, StandardCharsets.UTF_8);
          case Boolean truth -> truth ? "1" : "0";
          default -> ValueText.of(value, type);
        };
    CharacterSet charset =
        format.charset() != null && format.charset() != CharacterSet.BINARY
            ? format.charset()
            : MySqlTypes.isText(type.kind())
                ? type.collation().characterSet()
                : CharacterSet.UTF8MB4;
    TextCodec codec = TextCodec.of(charset);
    if (charset.maxBytes() == 1 || charset.minBytes() > 1) {
      escaped(codec.encode(text), type, out);
      return;
    }
    // A byte within a multi-byte character is never escaped.
    for (int start = 0, end = 0; start < text.length(); start = end) {
      boolean ascii = text.charAt(start) < 0x80;
      while (end < text.length() && (text.charAt(end) < 0x80) == ascii) {
        end++;
      }
      byte[] run = codec.encode(text.substring(start, end));
      if (ascii) {
        escaped(run, type, out);
      } else {
        out.write(run);
      }
    }
  }

  private void escaped(byte[] bytes, ColumnType type, OutputStream out) throws IOException {
    int separator = quote == NONE ? fieldEnd : quote;
    if (escape == NONE
        || (MySqlTypes.isNumeric(type) && NUMBER_CHARACTERS.indexOf(separator) < 0)) {
      out.write(bytes);
      return;
    }
    // An ambiguous terminator cannot be escaped, and an ambiguous quote is doubled instead.
    int exempt = ambiguous && !isQuoted(type) ? fieldEnd : NONE;
    int special = isQuoted(type) ? quote : fieldEnd;
    int lineCharacter = first(lineEnd);
    int start = 0;
    for (int i = 0; i < bytes.length; i++) {
      int value = bytes[i] & 0xff;
      if (value != exempt
          && (value == 0 || value == escape || value == special || value == lineCharacter)) {
        out.write(bytes, start, i - start);
        out.write(value == quote && ESCAPE_LETTERS.indexOf(quote) >= 0 ? quote : escape);
        out.write(value == 0 ? '0' : value);
        start = i + 1;
      }
    }
    out.write(bytes, start, bytes.length - start);
  }
}
