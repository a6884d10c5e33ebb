package io.polarj.sql.parse;

import io.polarj.sql.lex.Token;
import io.polarj.sql.metadata.program.VariableTarget;
import io.polarj.sql.parse.ast.Expression;
import io.polarj.sql.parse.ast.Statement;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Parses the expressions that the interpreter evaluates. Each becomes a query of one value. */
final class ProgramExpressions {
  private ProgramExpressions() {}

  /** The next expression, whose value is going to be assigned. */
  static Expression stored(TokenCursor tokens) {
    int start = tokens.mark();
    return tokens.located(parse(text(tokens, () -> false), tokens, true), start);
  }

  static Expression tested(String text, TokenCursor tokens) {
    return parse(text, tokens, false);
  }

  /** The text of the expression that ends before the keyword, in parentheses. */
  static String before(String keyword, TokenCursor tokens) {
    return "(" + text(tokens, () -> tokens.peek().is(keyword)) + ")";
  }

  /** Reads up to a comma, a closing parenthesis or the given end, skipping nested constructs. */
  static String text(TokenCursor tokens, BooleanSupplier atEnd) {
    int start = tokens.mark();
    int parentheses = 0;
    int cases = 0;
    while (!tokens.atEnd()) {
      Token token = tokens.peek();
      if (parentheses == 0
          && (token.isOperator(",")
              || token.isOperator(")")
              || (cases == 0 && atEnd.getAsBoolean()))) {
        break;
      }
      tokens.next();
      if (token.isOperator(".")) {
        tokens.next(); // any word is a name here
      } else if (token.isOperator("(")) {
        parentheses++;
      } else if (token.isOperator(")")) {
        parentheses--;
      } else if (parentheses == 0 && token.is("CASE")) {
        cases++;
      } else if (parentheses == 0 && cases > 0 && token.is("END")) {
        cases--;
      }
    }
    if (tokens.mark() == start || parentheses > 0) {
      throw tokens.syntaxError();
    }
    return tokens.textFrom(start);
  }

  private static Expression parse(String text, TokenCursor tokens, boolean stores) {
    Statement.Query query =
        (Statement.Query)
            new GeneratedParser("SELECT (" + text + ")", tokens.options()).statement();
    return new Expression(
        text,
        tokens.options().planKey((stores ? "stored value " : "tested value ") + text),
        new Statement.Query(query.node(), List.of(new VariableTarget.Caller(stores))));
  }
}
