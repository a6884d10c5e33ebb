package io.polarj.binlog.follow;

import com.google.common.base.Strings;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.lex.Lexer;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.lex.StatementLimits;
import io.polarj.sql.lex.Token;
import io.polarj.sql.lex.TokenKind;
import io.polarj.sql.lex.UnterminatedException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A source's statement and its tokens. Reading never fails, because a statement about another
 * database need not be valid here. The parser reports the errors of one that is applied.
 */
record LoggedText(String sql, List<Token> tokens) {
  private static final Pattern COMMENT =
      Pattern.compile("(?s)(?<executed>/\\*M?!(?:\\d{5,6})?)|\\*/|(?:#|--)[^\n]*|/\\*.*?\\*/");

  static LoggedText of(String sql, LexerOptions options, boolean mariadb) {
    List<Token> tokens = lex(sql, options);
    String opened = openComments(sql, tokens, mariadb);
    return opened.equals(sql)
        ? new LoggedText(sql, tokens)
        : new LoggedText(opened, lex(opened, options));
  }

  /** Of a statement beyond the size limit, only the beginning is read. It names the targets. */
  private static List<Token> lex(String sql, LexerOptions options) {
    Lexer lexer = new Lexer(sql, options);
    List<Token> tokens = new ArrayList<>();
    try {
      while (tokens.size() < StatementLimits.MAX_TOKENS && lexer.advance() != TokenKind.END) {
        tokens.add(token(lexer));
      }
    } catch (UnterminatedException e) {
      tokens.add(unreadable(TokenKind.BYTES, e.offset(), sql.length()));
    }
    return tokens;
  }

  private static Token token(Lexer lexer) {
    try {
      return lexer.token();
    } catch (SqlException e) {
      return unreadable(lexer.kind(), lexer.start(), lexer.end());
    }
  }

  private static Token unreadable(TokenKind kind, int start, int end) {
    return new Token(kind, "?", "?", null, start, end);
  }

  /**
   * A source disables in its log the version comments that it has skipped. It has executed all
   * others, so their versions must not be compared with PolarJ's.
   */
  private static String openComments(String sql, List<Token> tokens, boolean mariadb) {
    if (!sql.contains("/*")) {
      return sql;
    }
    StringBuilder opened = new StringBuilder(sql);
    Matcher comment = COMMENT.matcher(sql);
    for (int i = 0; i <= tokens.size(); i++) {
      comment.region(
          i == 0 ? 0 : tokens.get(i - 1).end(),
          i == tokens.size() ? sql.length() : tokens.get(i).start());
      while (comment.find()) {
        String marker = comment.group("executed");
        if (marker != null && (mariadb || !marker.contains("M"))) {
          opened.replace(
              comment.start(), comment.end(), Strings.padEnd("/*!", marker.length(), ' '));
        }
      }
    }
    return opened.toString();
  }
}
