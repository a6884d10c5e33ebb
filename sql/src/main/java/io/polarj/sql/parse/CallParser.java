package io.polarj.sql.parse;

import io.polarj.sql.lex.Token;
import io.polarj.sql.metadata.program.VariableTarget;
import io.polarj.sql.parse.ast.Expression;
import io.polarj.sql.parse.ast.ProgramCommand;
import io.polarj.sql.parse.ast.TableName;
import java.util.List;

/** Parses CALL, after its first word. */
final class CallParser {
  private CallParser() {}

  static ProgramCommand.Call parse(TokenCursor tokens) {
    TableName name = tokens.tableName();
    List<ProgramCommand.Argument> arguments = List.of();
    if (tokens.acceptSymbol("(") && !tokens.acceptSymbol(")")) {
      arguments = tokens.list(() -> argument(tokens));
      tokens.expectSymbol(")");
    }
    return new ProgramCommand.Call(name, arguments);
  }

  private static ProgramCommand.Argument argument(TokenCursor tokens) {
    int start = tokens.mark();
    VariableTarget target = target(tokens);
    boolean alone = tokens.peek().isOperator(",") || tokens.peek().isOperator(")");
    tokens.rewind(start);
    Expression value = ProgramExpressions.stored(tokens);
    return new ProgramCommand.Argument(value, alone ? target : null);
  }

  private static VariableTarget target(TokenCursor tokens) {
    if (tokens.peek().isName() && tokens.options().variables() instanceof ProgramScope scope) {
      List<String> name = tokens.nameParts();
      return scope.isReadOnly(name) ? null : scope.variable(name);
    }
    Token token = tokens.next();
    return switch (token.kind()) {
      case USER_VARIABLE -> new VariableTarget.User(token.text());
      case PARAMETER -> new VariableTarget.Caller(true);
      default -> null;
    };
  }
}
