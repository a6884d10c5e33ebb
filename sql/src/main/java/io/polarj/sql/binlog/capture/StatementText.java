package io.polarj.sql.binlog.capture;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.polarj.sql.lex.Lexer;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.lex.Token;
import io.polarj.sql.lex.TokenKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A statement in which tokens are replaced, while comments and spacing stay. Not thread-safe. */
final class StatementText {
  private record Edit(int start, int end, String replacement) {}

  private final String text;
  private final List<Token> tokens;
  private final List<Edit> edits = new ArrayList<>();

  StatementText(String text, LexerOptions options) {
    this.text = text;
    tokens = Lexer.tokens(text, options);
  }

  int size() {
    return tokens.size();
  }

  /** Any position outside the statement gives its end token. */
  Token at(int position) {
    return position >= 0 && position < tokens.size() ? tokens.get(position) : tokens.getLast();
  }

  boolean isAny(int position, String... words) {
    return Stream.of(words).anyMatch(at(position)::is);
  }

  /** The value of a string, or the text of any other token. */
  static String string(Token token) {
    if (token.kind() != TokenKind.STRING) {
      return token.text();
    }
    return token.value() instanceof byte[] bytes
        ? new String(bytes, UTF_8)
        : (String) token.value();
  }

  /** Replaces the tokens from {@code first} to {@code last}. Edits must not overlap. */
  void replace(int first, int last, String replacement) {
    edits.add(new Edit(at(first).start(), at(last).end(), replacement));
  }

  void insertBefore(int position, String inserted) {
    edits.add(new Edit(at(position).start(), at(position).start(), inserted));
  }

  @Override
  public String toString() {
    StringBuilder edited = new StringBuilder(text);
    edits.stream()
        .sorted(Comparator.comparingInt(Edit::start).reversed())
        .forEach(edit -> edited.replace(edit.start, edit.end, edit.replacement));
    return edited.toString();
  }
}
