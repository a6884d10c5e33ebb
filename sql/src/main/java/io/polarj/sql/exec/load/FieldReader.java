package io.polarj.sql.exec.load;

import io.polarj.engine.schema.CharacterSet;
import io.polarj.sql.parse.ast.LoadData;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;

/**
 * Splits a stream into lines and fields. It holds one field at a time. MySQL's rules differ from
 * those of CSV libraries in escapes, stray quotes and line prefixes. Not thread-safe.
 */
public final class FieldReader {
  /** The outcome of {@link #next}. */
  public enum Result {
    VALUE,
    NULL,
    TOO_LARGE,
    END_OF_LINE
  }

  private static final int BUFFER_BYTES = 64 << 10;
  private static final byte[] NULL_WORD = {'N', 'U', 'L', 'L'};

  private final InputStream in;
  private final LoadData.Format format;
  private final String lineEnd;
  private final IntPredicate leadByte;
  private final int maxFieldBytes;
  private final IntConsumer onGrowth;

  /** The bytes that can begin a delimiter, an escape or a character that may contain one. */
  private final boolean[] special = new boolean[256];

  private final byte[] buffer;
  private int position;
  private int limit;
  private byte[] field = new byte[256];
  private int length;
  private boolean escapedN;
  private boolean lineEnded;

  /** The field's length after its last escape sequence. */
  private int escapeEnd;

  private boolean strayCarriageReturn;

  /**
   * {@code onGrowth} gets each new size of the field buffer first, and may refuse it by throwing.
   */
  public FieldReader(
      InputStream in,
      LoadData.Format format,
      CharacterSet charset,
      int maxFieldBytes,
      IntConsumer onGrowth) {
    this.onGrowth = onGrowth;
    this.in = in;
    this.format = format;
    this.maxFieldBytes = maxFieldBytes;
    lineEnd = format.lineEnd().equals(format.fieldEnd()) ? "" : format.lineEnd();
    buffer =
        new byte
            [BUFFER_BYTES
                + format.fieldEnd().length()
                + format.lineStart().length()
                + lineEnd.length()];
    // In these encodings, the second byte of a character can look like an ASCII delimiter.
    leadByte =
        switch (charset) {
          case SJIS, CP932 -> b -> (b >= 0x81 && b <= 0x9f) || b >= 0xe0;
          case BIG5, GBK, GB18030, EUCKR -> b -> b >= 0x81;
          default -> _ -> false;
        };
    for (int value = 0x80; value < special.length; value++) {
      special[value] = leadByte.test(value);
    }
    for (String delimiter : List.of(format.fieldEnd(), lineEnd, format.quote(), format.escape())) {
      if (!delimiter.isEmpty()) {
        special[delimiter.charAt(0) & 0xff] = true;
      }
    }
  }

  /**
   * IGNORE n LINES. As in MySQL, quotes do not count. Without a line terminator, a line has {@code
   * fields} fields.
   */
  public void skipLines(long count, int fields) throws IOException {
    for (long line = 0; line < count && available(1); line++) {
      for (int i = 0; lineEnd.isEmpty() && i < fields; i++) {
        next();
      }
      endLine();
    }
  }

  /** Moves past the next line prefix. Returns false at the end of the stream. */
  public boolean beginLine() throws IOException {
    while (!format.lineStart().isEmpty() && available(1) && !accept(format.lineStart())) {
      position++;
    }
    return available(1);
  }

  /** Skips the rest of the line, and returns whether it had any data. */
  public boolean endLine() throws IOException {
    boolean skipped = false;
    while (!lineEnded && !lineEnd.isEmpty() && available(1) && !accept(lineEnd)) {
      skipped = true;
      length = 0;
      if (!readEscape()) {
        copyCharacter();
      }
    }
    lineEnded = false;
    return skipped;
  }

  public Result next() throws IOException {
    if (lineEnded || !available(1)) {
      return Result.END_OF_LINE;
    }
    length = 0;
    escapedN = false;
    escapeEnd = 0;
    strayCarriageReturn = false;
    boolean quoted = accept(format.quote());
    while (available(1)) {
      if (length > maxFieldBytes) {
        return Result.TOO_LARGE;
      }
      if (copyOrdinaryBytes() || readEscape()) {
        continue;
      }
      if (quoted && accept(format.quote())) {
        if (!accept(format.quote()) && acceptTerminator()) {
          return result(true);
        }
        strayCarriageReturn |= lineEnd.equals("\n") && lookingAt("\r\n");
        append(format.quote().charAt(0));
      } else if (!quoted && acceptTerminator()) {
        strayCarriageReturn =
            lineEnded && lineEnd.equals("\n") && length > escapeEnd && field[length - 1] == '\r';
        return result(false);
      } else {
        copyCharacter();
      }
    }
    if (length > maxFieldBytes) {
      return Result.TOO_LARGE;
    }
    if (quoted) {
      restoreOpeningQuote();
    }
    return result(false);
  }

  /** Whether the last field took in the CR of a CRLF, where the statement expects only LF. */
  public boolean hadStrayCarriageReturn() {
    return strayCarriageReturn;
  }

  /** The bytes of the last {@link Result#VALUE}. */
  public byte[] value() {
    return Arrays.copyOf(field, length);
  }

  private Result result(boolean quoted) {
    boolean word =
        !quoted
            && !format.quote().isEmpty()
            && Arrays.equals(field, 0, length, NULL_WORD, 0, NULL_WORD.length);
    return word || (escapedN && length == 1) ? Result.NULL : Result.VALUE;
  }

  /** A quote that is never closed is data. */
  private void restoreOpeningQuote() {
    append(0);
    System.arraycopy(field, 0, field, 1, length - 1);
    field[0] = (byte) format.quote().charAt(0);
  }

  private boolean acceptTerminator() throws IOException {
    lineEnded = !available(1) || accept(lineEnd);
    return lineEnded || accept(format.fieldEnd());
  }

  /** An escape character that is also the quote escapes only itself. */
  private boolean readEscape() throws IOException {
    if (!lookingAt(format.escape())
        || !available(2)
        || (format.escape().equals(format.quote()) && buffer[position + 1] != buffer[position])) {
      return false;
    }
    int escaped = buffer[position + 1];
    position += 2;
    escapedN |= escaped == 'N';
    append(
        switch (escaped) {
          case '0' -> 0;
          case 'b' -> '\b';
          case 'n' -> '\n';
          case 'r' -> '\r';
          case 't' -> '\t';
          case 'Z' -> 0x1a;
          default -> escaped;
        });
    escapeEnd = length;
    return true;
  }

  /** Copies the buffered bytes up to the next special one, and returns whether there were any. */
  private boolean copyOrdinaryBytes() {
    int end = position;
    while (end < limit && !special[buffer[end] & 0xff]) {
      end++;
    }
    int count = end - position;
    if (length + count > field.length) {
      grow(length + Math.max(count, length / 2));
    }
    System.arraycopy(buffer, position, field, length, count);
    length += count;
    position = end;
    return count > 0;
  }

  private void copyCharacter() throws IOException {
    int first = buffer[position++] & 0xff;
    append(first);
    if (first >= 0x80
        && leadByte.test(first)
        && available(1)
        && (buffer[position] & 0xff) >= 0x40) {
      append(buffer[position++]);
    }
  }

  private void grow(int bytes) {
    onGrowth.accept(bytes);
    field = Arrays.copyOf(field, bytes);
  }

  private void append(int value) {
    if (length == field.length) {
      grow(length + length / 2);
    }
    field[length++] = (byte) value;
  }

  private boolean accept(String delimiter) throws IOException {
    boolean found = lookingAt(delimiter);
    position += found ? delimiter.length() : 0;
    return found;
  }

  /** An empty delimiter never matches. */
  private boolean lookingAt(String delimiter) throws IOException {
    for (int i = 0; i < delimiter.length(); i++) {
      if (!available(i + 1) || (buffer[position + i] & 0xff) != delimiter.charAt(i)) {
        return false;
      }
    }
    return !delimiter.isEmpty();
  }

  private boolean available(int count) throws IOException {
    return limit - position >= count || fill(count);
  }

  private boolean fill(int count) throws IOException {
    System.arraycopy(buffer, position, buffer, 0, limit - position);
    limit -= position;
    position = 0;
    while (limit < count) {
      int read = in.read(buffer, limit, buffer.length - limit);
      if (read < 0) {
        return false;
      }
      limit += read;
    }
    return true;
  }
}
