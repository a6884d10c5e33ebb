package io.polarj.sql.parse;

import io.polarj.sql.lex.Token;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * Distinguishes a table with a column list, as in {@code INTO position (a)}, from a function call.
 */
public final class ColumnLists {
  private ColumnLists() {}

  /** {@code at} returns the token at a distance from the word before the parenthesis. */
  public static boolean followsTable(IntFunction<Token> at) {
    int last = 2;
    while (at.apply(last).isName() && at.apply(last + 1).isOperator(",")) {
      last += 2;
    }
    boolean commonTable =
        at.apply(last + 1).isOperator(")")
            && at.apply(last + 2).is("AS")
            && at.apply(last + 3).isOperator("(");
    Token previous = at.apply(-1);
    boolean alias = previous.is("AS") || (previous.isOperator(")") && !at.apply(0).is("VALUE"));
    boolean target =
        Stream.of("INSERT", "REPLACE", "INTO", "IGNORE", "LOW_PRIORITY", "DELAYED")
                .anyMatch(previous::is)
            || (previous.is("HIGH_PRIORITY") && at.apply(-2).is("INSERT"));
    return commonTable || alias || target;
  }
}
