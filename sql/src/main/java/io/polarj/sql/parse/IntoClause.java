package io.polarj.sql.parse;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.lex.Token;
import io.polarj.sql.lex.TokenKind;
import io.polarj.sql.metadata.program.VariableTarget;
import io.polarj.sql.parse.ast.Outline;
import io.polarj.sql.parse.ast.VariableResolver;
import java.util.ArrayList;
import java.util.List;

/** The INTO clause of one SELECT: variables or a file. Single-use. */
final class IntoClause {
  private final String sql;
  private final List<Token> tokens;
  private final ParserOptions options;
  private final List<VariableTarget> targets = new ArrayList<>();

  IntoClause(String sql, List<Token> tokens, ParserOptions options) {
    this.sql = sql;
    this.tokens = tokens;
    this.options = options;
  }

  /** Reads the clause whose INTO is at this index, and returns the index of the token after it. */
  int read(int index, VariableResolver variables) {
    if (!targets.isEmpty()) {
      throw SqlError.MULTIPLE_INTO_CLAUSES.with();
    }
    TokenCursor cursor =
        new TokenCursor(
            new Outline(sql, options.lexer()), tokens.subList(index + 1, tokens.size()), options);
    if (cursor.peek().is("OUTFILE")
        || (cursor.peek().is("DUMPFILE") && cursor.peek(1).kind() == TokenKind.STRING)) {
      targets.add(new FileClauses(cursor).outputFile());
    } else {
      do {
        targets.add(
            cursor.peek().kind() == TokenKind.USER_VARIABLE
                ? new VariableTarget.User(cursor.next().text())
                : variables.requireVariable(cursor.name()));
      } while (cursor.acceptSymbol(","));
    }
    return index + 1 + cursor.mark();
  }

  List<VariableTarget> targets() {
    return targets;
  }
}
