package io.polarj.sql.session.monitor;

import io.polarj.platform.Hashes;
import io.polarj.sql.context.StatusCounter;
import io.polarj.sql.error.ErrorCode;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.lex.StatementKind;
import io.polarj.sql.lex.UnterminatedException;
import io.polarj.sql.metadata.account.Passwords;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Objects;

/**
 * A statement without any literal, comment or password. The plan cache's key cannot serve as one:
 * it keeps the literals that shape a plan. Digests are equal if their schemas and hashes are.
 *
 * @param text ends after 1,024 characters
 * @param hash the SHA-256 of all tokens, in hexadecimal. Null in a cut {@link #abridged} digest.
 */
public record StatementDigest(String schema, String text, String hash, StatusCounter command) {
  /** The words of a statement that does not parse may be the content of a misquoted string. */
  public static final StatementDigest SYNTAX_ERROR =
      ofText(null, "(syntax error)", StatusCounter.COM_OTHER);

  private static final int MAX_LENGTH = 1024;
  private static final int ABRIDGED_TOKENS = 4096;

  public static StatementDigest of(String schema, String sql, LexerOptions options) {
    return scan(schema, sql, options, Integer.MAX_VALUE);
  }

  /** Like {@link #of}, but reads only the beginning of a long statement. */
  public static StatementDigest abridged(String sql, LexerOptions options) {
    return scan(null, sql, options, ABRIDGED_TOKENS);
  }

  /** An abridged digest. Without the sql_mode, a backslash leaves it open where a string ends. */
  public static StatementDigest inUnknownMode(String sql) {
    String unambiguous = sql.contains("\\") ? sql.replaceFirst("(?s)['\"].*", " ?") : sql;
    return abridged(unambiguous, LexerOptions.CLIENT);
  }

  private static StatementDigest ofText(String schema, String text, StatusCounter command) {
    return new StatementDigest(schema, text, hash(text), command);
  }

  /** Whether this is a request that one cluster sends to another. */
  public boolean internal() {
    return text.startsWith("STANDBY ");
  }

  /** The statement's leading keywords, such as DROP TABLE; empty if it has no counter. */
  public String kind() {
    return command == StatusCounter.COM_OTHER
        ? ""
        : command.name().substring("COM_".length()).replace("_DB", "_DATABASE").replace('_', ' ');
  }

  private static StatementDigest scan(
      String schema, String sql, LexerOptions options, int maxTokens) {
    NormalizedText normalized;
    try {
      normalized = new NormalizedText(sql, options, maxTokens);
    } catch (UnterminatedException | SqlException _) {
      return SYNTAX_ERROR;
    }
    String whole = normalized.text();
    String redacted = Passwords.redact(whole);
    // A query or DML statement has no unquoted password, but may have a column of that name.
    String hashed = StatementKind.of(sql, options).planned() ? whole : redacted;
    return new StatementDigest(
        schema,
        redacted.length() > MAX_LENGTH ? redacted.substring(0, MAX_LENGTH) + " ..." : redacted,
        normalized.complete() ? hash(hashed) : null,
        CommandCounters.of(normalized.outerWords()));
  }

  /** The text keeps the client's choice of a space before a parenthesis, and the hash does not. */
  private static String hash(String text) {
    return HexFormat.of()
        .formatHex(
            Hashes.sha256().digest(text.replace(" (", "(").getBytes(StandardCharsets.UTF_8)));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof StatementDigest that
        && Objects.equals(hash, that.hash)
        && Objects.equals(schema, that.schema);
  }

  @Override
  public int hashCode() {
    return Objects.hashCode(hash) * 31 + Objects.hashCode(schema);
  }

  /**
   * The digest of a failed execution. A mistyped account statement may have its password anywhere.
   */
  public StatementDigest failedWith(ErrorCode error) {
    if (error == SqlError.PARSE) {
      return SYNTAX_ERROR;
    }
    return switch (command) {
      case COM_CREATE_USER, COM_ALTER_USER, COM_GRANT ->
          ofText(
              schema,
              command.name().substring("COM_".length()).replace('_', ' ') + " <secret>",
              command);
      default -> this;
    };
  }

  /** For a failed statement, in which an unquoted secret would be a name. */
  public StatementDigest withoutNames() {
    return equals(SYNTAX_ERROR) || hasPassword()
        ? this
        : ofText(schema, text.split(" ", 2)[0] + " <secret>", command);
  }

  boolean hasPassword() {
    return text.endsWith("<secret>");
  }
}
