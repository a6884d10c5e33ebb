package io.polarj.sql.exec.load;

import io.polarj.sql.parse.ast.LoadData;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Passes a file through, and notices if its lines end differently than the statement says. It stops
 * looking at the first line end that agrees, because others may be data. Not thread-safe.
 */
@NullMarked
public final class LineEndCheck extends FilterInputStream {
  private enum LineEnd {
    CRLF("\r\n"),
    LF("\n"),
    CR("\r");

    private final String text;

    LineEnd(String text) {
      this.text = text;
    }
  }

  private final String terminator;

  /** Null once it has been seen, or if the statement's terminator is no line end. */
  private @Nullable LineEnd awaited;

  private @Nullable LineEnd other;
  private boolean afterCarriageReturn;

  public LineEndCheck(InputStream file, LoadData.Format format) {
    super(file);
    terminator = format.lineEnd();
    boolean splitsFields = format.fieldEnd().contains("\r") || format.fieldEnd().contains("\n");
    awaited =
        Stream.of(LineEnd.values())
            .filter(end -> !splitsFields && terminator.endsWith(end.text))
            .findFirst()
            .orElse(null);
  }

  @Override
  public int read() throws IOException {
    int value = in.read();
    inspect(value);
    return value;
  }

  @Override
  public int read(byte[] buffer, int offset, int length) throws IOException {
    int count = in.read(buffer, offset, length);
    for (int i = 0; i < count && awaited != null; i++) {
      inspect(buffer[offset + i]);
    }
    if (count < 0) {
      inspect(count);
    }
    return count;
  }

  private void inspect(int value) {
    if (value == '\n') {
      found(afterCarriageReturn ? LineEnd.CRLF : LineEnd.LF);
    } else if (afterCarriageReturn) {
      found(LineEnd.CR);
    }
    afterCarriageReturn = value == '\r';
  }

  private void found(LineEnd end) {
    if (end == awaited) {
      awaited = null;
    } else {
      other = end;
    }
  }

  /** The cause and the remedy, if all line ends so far contradict the statement. */
  public Optional<String> mismatch() {
    if (awaited == null || other == null) {
      return Optional.empty();
    }
    String stem = terminator.substring(0, terminator.length() - awaited.text.length());
    return Optional.of(
        "The file's lines end with %s, but the statement expects %s. Use LINES TERMINATED BY '%s'"
            .formatted(other, awaited, escaped(stem + other.text)));
  }

  private static String escaped(String text) {
    return text.replace("\\", "\\\\").replace("'", "''").replace("\r", "\\r").replace("\n", "\\n");
  }
}
