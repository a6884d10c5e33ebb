package io.polarj.sql.exec;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.lex.StatementKind;
import io.polarj.sql.metadata.rule.StatementRule;
import io.polarj.sql.parse.MySqlParser;
import io.polarj.sql.parse.ParserOptions;
import io.polarj.sql.parse.RuleHints;
import io.polarj.sql.session.SessionServices;
import io.polarj.sql.session.monitor.DigestTable;
import io.polarj.sql.session.monitor.DigestTotals;
import io.polarj.sql.session.monitor.StatementDigest;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The statements for which an administrator changes a rule.
 *
 * @param schema null for every database
 * @param text the digest's text, or null if it is unknown
 * @param sample the statement that the administrator gave, or null
 */
@NullMarked
public record RuleTarget(
    @Nullable String schema, String digest, @Nullable String text, @Nullable String sample) {
  private static final Pattern HASH = Pattern.compile("\\p{XDigit}{64}");

  public static boolean isDigest(String given) {
    return HASH.matcher(given).matches();
  }

  /** {@code given} is a digest, whose text the table may know, or a statement. */
  public static RuleTarget of(
      @Nullable String schema, String given, LexerOptions lexer, DigestTable known) {
    if (!isDigest(given)) {
      StatementDigest digest = StatementDigest.of(schema, given, lexer);
      return new RuleTarget(schema, digest.hash(), digest.text(), given);
    }
    String hash = given.toLowerCase(Locale.ROOT);
    String text =
        known.all().stream()
            .map(DigestTotals::digest)
            .filter(digest -> hash.equals(digest.hash()))
            .map(StatementDigest::text)
            .findAny()
            .orElse(null);
    return new RuleTarget(schema, hash, text, null);
  }

  /** Throws if a rule could match no statement. */
  public void requireMatchable(SessionServices services) {
    if (schema != null && !services.schemaExists(schema)) {
      throw SqlError.BAD_DB.with(schema);
    }
    if (text == null) {
      return;
    }
    StatementKind kind = StatementKind.of(sample == null ? text : sample, LexerOptions.CLIENT);
    if (text.equals(StatementDigest.SYNTAX_ERROR.text())
        || !(kind.planned() || kind == StatementKind.CALL)) {
      throw SqlError.RULE_INVALID.with(
          "give a digest of 64 hexadecimal digits, or a query, DML statement or CALL");
    }
    if (StatementRule.exempts(text)) {
      throw SqlError.RULE_INVALID.with("clients need this statement to connect or to manage rules");
    }
  }

  /** Other errors than those of syntax may not occur within a stored program. */
  public void requireSyntax(ParserOptions options) {
    try {
      if (sample != null) {
        var _ = MySqlParser.parse(sample.replace("(...)", "(?)"), options);
      }
    } catch (SqlException e) {
      if (e.code() == SqlError.PARSE.code()) {
        throw SqlError.RULE_INVALID.with("no statement could match it: " + e.getMessage());
      }
    }
  }

  /** See {@link RuleHints#checked}. */
  public String checkedHints(String hints) {
    if (!hints.isBlank() && text != null && text.startsWith("CALL ")) {
      throw SqlError.RULE_INVALID.with("a CALL has no plan; give a statement of the procedure");
    }
    return RuleHints.checked(hints, parsed().map(MySqlParser.Parsed::statement).orElse(null));
  }

  /** Empty for a text that is unknown or cut, or that parses only within its stored program. */
  public Optional<MySqlParser.Parsed> parsed() {
    if (text == null || (sample == null && text.endsWith(" ..."))) {
      return Optional.empty();
    }
    try {
      String sql = sample != null ? sample : text.replace("(...)", "(?)");
      return Optional.of(MySqlParser.parse(sql, ParserOptions.DEFAULT));
    } catch (SqlException _) {
      return Optional.empty();
    }
  }
}
