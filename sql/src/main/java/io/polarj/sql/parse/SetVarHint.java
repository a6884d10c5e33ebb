package io.polarj.sql.parse;

import io.polarj.sql.lex.Token;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** The arguments of {@code SET_VAR(name = value)}. */
@NullMarked
record SetVarHint(String name, Object value) {
  private static final String UNITS = "KMG";
  private static final Pattern SIZE = Pattern.compile("(\\d{1,20})([" + UNITS + "])");

  /** Empty if the hint is malformed. MySQL takes no sign and no empty string. */
  static Optional<SetVarHint> of(Hint hint) {
    List<Token> tokens = hint.tokens();
    if (tokens.size() != 3 || !tokens.getFirst().isName() || !tokens.get(1).isOperator("=")) {
      return Optional.empty();
    }
    return value(tokens.getLast()).map(value -> new SetVarHint(tokens.getFirst().text(), value));
  }

  private static Optional<Object> value(Token token) {
    return switch (token.kind()) {
      case INTEGER, DECIMAL -> Optional.of(token.value());
      case STRING ->
          Optional.<Object>of(TokenCursor.string(token)).filter(text -> !text.equals(""));
      case QUOTED_IDENTIFIER -> Optional.of(token.text());
      case WORD -> Optional.of(word(token.text()));
      default -> Optional.empty();
    };
  }

  /** A word is a text, unless it is a size such as {@code 16M}. */
  private static Object word(String word) {
    Matcher size = SIZE.matcher(word);
    if (!size.matches()) {
      return word;
    }
    long unit = 1L << (10 * (1 + UNITS.indexOf(size.group(2))));
    return new BigDecimal(size.group(1)).multiply(BigDecimal.valueOf(unit));
  }
}
