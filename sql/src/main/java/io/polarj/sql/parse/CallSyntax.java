package io.polarj.sql.parse;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.lex.Token;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Refuses the calls that Calcite's grammar accepts and MySQL's does not, such as {@code COUNT(a,
 * b)} and {@code ABS(DISTINCT a)}. Stored views and programs are exempt, because earlier releases
 * accepted such calls.
 */
@NullMarked
final class CallSyntax {
  private static final Set<String> WITH_DISTINCT =
      Set.of("AVG", "COUNT", "GROUP_CONCAT", "MAX", "MIN", "ST_COLLECT", "SUM");

  private static final Set<String> UNARY_AGGREGATES =
      Set.of(
          """
          AVG BIT_AND BIT_OR BIT_XOR COUNT JSON_ARRAYAGG MAX MIN STD STDDEV STDDEV_POP STDDEV_SAMP
          SUM VARIANCE VAR_POP VAR_SAMP\
          """
              .split("\\s+"));

  private CallSyntax() {}

  /** {@code all} has the tokens of a statement that the parser has accepted. */
  static void check(String sql, List<Token> all) {
    TokenWindow tokens = new TokenWindow(all);
    while (tokens.advance()) {
      if (tokens.depth() > 0 && isMisplaced(tokens)) {
        throw SqlError.syntax(sql, tokens.at(0).start());
      }
    }
  }

  private static boolean isMisplaced(TokenWindow tokens) {
    Token token = tokens.at(0);
    String function = tokens.enclosingCall();
    boolean isFirst = tokens.opening() == -1;
    if (isFirst && token.is("DISTINCT")) {
      return !WITH_DISTINCT.contains(function);
    }
    if (!UNARY_AGGREGATES.contains(function) || !isCall(tokens)) {
      return false;
    }
    if (token.isOperator(",")) {
      return !function.equals("COUNT") || !tokens.isAny(tokens.opening() + 1, "DISTINCT");
    }
    return isFirst ? token.isOperator(")") : token.isOperator("*") && tokens.at(-1).isOperator(".");
  }

  /** A table, an index or a routine can have the name of an aggregate, and a list after it. */
  private static boolean isCall(TokenWindow tokens) {
    int name = tokens.opening() - 1;
    Token before = tokens.at(name - 1);
    if (tokens.isAny(name + 2, "SELECT") || tokens.at(name).end() < tokens.at(name + 1).start()) {
      return false;
    }
    return !before.isName()
        && !tokens.isAny(
            name - 1,
            "TABLE",
            "INTO",
            "INSERT",
            "REPLACE",
            "KEY",
            "INDEX",
            "UNIQUE",
            "REFERENCES",
            "EXISTS",
            "PROCEDURE",
            "CALL",
            "WITH",
            "RECURSIVE",
            "AS",
            "ON");
  }
}
