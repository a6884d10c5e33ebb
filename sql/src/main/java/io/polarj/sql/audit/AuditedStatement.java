package io.polarj.sql.audit;

import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.parse.ast.AccountCommand;
import io.polarj.sql.parse.ast.Outline;
import io.polarj.sql.parse.ast.Statement;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A statement as far as the server has understood it, and its form in the audit log.
 *
 * @param tree null if the statement was not parsed, or has gone through the plan cache
 */
@NullMarked
public record AuditedStatement(
    AuditClass type,
    String sql,
    LexerOptions lexer,
    @Nullable Statement tree,
    @Nullable Object[] parameters,
    boolean malformed) {
  private static final Object[] NO_PARAMETERS = {};
  private static final int MAX_PARAMETER_LENGTH = 1024;

  /** Enough for a binary key. A longer value could be a statement with a password. */
  private static final int MAX_BINARY_BYTES = 16;

  public static AuditedStatement parsed(
      Statement tree, Outline outline, @Nullable Object[] parameters) {
    return new AuditedStatement(
        AuditClass.of(tree), outline.text(), outline.lexerOptions(), tree, parameters, false);
  }

  public static AuditedStatement query(String sql, LexerOptions lexer) {
    return new AuditedStatement(AuditClass.QUERY, sql, lexer, null, NO_PARAMETERS, false);
  }

  public static AuditedStatement unparsed(String sql) {
    List<String> keywords = Redaction.leadingKeywords(sql);
    return new AuditedStatement(
        AuditClass.ofKeywords(keywords),
        String.join(" ", keywords),
        LexerOptions.DEFAULT,
        null,
        NO_PARAMETERS,
        true);
  }

  public AuditedStatement as(AuditClass other) {
    return new AuditedStatement(other, sql, lexer, tree, parameters, malformed);
  }

  /**
   * Adds the text and the parameters. A long statement loses its comments and values before it is
   * cut, so that they cannot displace its clauses.
   *
   * @param secret whether its values may be passwords even if its text does not suggest so
   */
  public void describe(JsonLine line, boolean secret) {
    boolean redacted =
        malformed || secret || sql.length() > Redaction.MAX_LENGTH || Redaction.mentionsSecret(sql);
    String text = redacted ? Redaction.mask(sql, lexer, mask()) : sql.strip();
    line.put("statement", shortened(text, Redaction.MAX_LENGTH));
    line.flag("redacted", redacted);
    if (!redacted && parameters.length > 0) {
      line.put("parameters", parameterTexts());
    }
  }

  private Redaction.Mask mask() {
    if (tree instanceof AccountCommand) {
      return Redaction.Mask.PASSWORDS;
    }
    return type == AuditClass.DDL ? Redaction.Mask.STRINGS : Redaction.Mask.ALL;
  }

  private List<@Nullable String> parameterTexts() {
    List<@Nullable String> texts = new ArrayList<>(parameters.length);
    int length = 0;
    for (Object parameter : parameters) {
      if (length > Redaction.MAX_LENGTH) {
        texts.add("...");
        break;
      }
      String text = parameter == null ? null : text(parameter);
      texts.add(text);
      length += String.valueOf(text).length() + 1;
    }
    return texts;
  }

  private static String text(Object parameter) {
    if (parameter instanceof byte[] bytes) {
      return bytes.length > MAX_BINARY_BYTES
          ? "(" + bytes.length + " bytes)"
          : "0x" + HexFormat.of().formatHex(bytes);
    }
    String text = shortened(parameter.toString(), MAX_PARAMETER_LENGTH);
    return parameter instanceof Number || !Redaction.mentionsSecret(text) ? text : "?";
  }

  public static String shortened(String text, int maxLength) {
    return text.length() > maxLength ? text.substring(0, maxLength) + "..." : text;
  }
}
