package io.polarj.sql.session.monitor;

import io.polarj.platform.disk.LocalSpace;
import io.polarj.platform.disk.PrivateFiles;
import io.polarj.sql.audit.Secrets;
import io.polarj.sql.lex.Identifiers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes MySQL's slow log format. The file is opened for each entry, so it can be rotated at any
 * time. A failed write never fails the statement. Thread-safe.
 */
public final class SlowQueryLog {
  static final long DEFAULT_MAX_BYTES = 64L << 20;
  private static final Logger LOG = LoggerFactory.getLogger(SlowQueryLog.class);
  private static final int MAX_STATEMENT_LENGTH = 64 << 10;
  private static final DateTimeFormatter TIME =
      new DateTimeFormatterBuilder().appendInstant(6).toFormatter(Locale.ROOT);

  /** A slow statement and the connection that sent it. */
  public record Entry(
      Instant end,
      long connectionId,
      String user,
      String host,
      String sql,
      StatementDigest digest,
      SessionStatistics.Cost cost) {}

  private final long maxBytes;
  private boolean failing;

  SlowQueryLog(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  public synchronized void append(Path file, Entry entry) {
    try {
      if (Files.isRegularFile(file) && Files.size(file) >= maxBytes) {
        Path older = file.resolveSibling(file.getFileName() + ".1");
        LocalSpace.delete(older);
        PrivateFiles.rename(file, older);
      }
      if (Files.notExists(file)) {
        PrivateFiles.createDirectories(file.toAbsolutePath().getParent());
        Files.createFile(file, PrivateFiles.FILE_MODE);
      }
      byte[] text = format(entry).getBytes(StandardCharsets.UTF_8);
      LocalSpace.claim(file.toAbsolutePath().getParent(), text.length, LocalSpace.Use.BULK);
      Files.write(file, text, StandardOpenOption.APPEND);
      failing = false;
    } catch (IOException e) {
      if (!failing) {
        LOG.warn(
            "cannot write the slow query log {} ({}); check its permissions and the free space",
            file,
            e.toString());
      }
      failing = true;
    }
  }

  private static String format(Entry entry) {
    SessionStatistics.Cost cost = entry.cost();
    String schema = entry.digest().schema();
    String user = escape(entry.user());
    return String.format(
        Locale.ROOT,
        """
        # Time: %s
        # User@Host: %s[%s] @ %s []  Id: %d
        # Query_time: %.6f  Lock_time: %.6f Rows_sent: %d  Rows_examined: %d
        %sSET timestamp=%d;
        %s;
        """,
        TIME.format(entry.end()),
        user,
        user,
        entry.host(),
        entry.connectionId(),
        cost.nanos() / 1e9,
        cost.lockNanos() / 1e9,
        cost.rowsSent(),
        cost.rowsExamined(),
        schema == null
            ? ""
            : "use " + escape(schema.matches("\\w+") ? schema : Identifiers.quote(schema)) + ";\n",
        entry.end().minusNanos(cost.nanos()).getEpochSecond(),
        escape(statement(entry)));
  }

  private static String statement(Entry entry) {
    if (Secrets.mayOccurIn(entry.sql(), entry.digest().schema())
        || entry.digest().hasPassword()
        || entry.digest().equals(StatementDigest.SYNTAX_ERROR)) {
      return entry.digest().text();
    }
    String sql = entry.sql().strip();
    return sql.length() > MAX_STATEMENT_LENGTH
        ? sql.substring(0, MAX_STATEMENT_LENGTH) + " ..."
        : sql;
  }

  /** Indents the lines that a reader would take for the header of another entry. */
  private static String escape(String text) {
    return text.replaceAll("(?m)^#", " #");
  }
}
