package io.polarj.sql.parse;

import io.polarj.sql.ast.Assignment;
import io.polarj.sql.ast.SessionCommand;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.lex.Token;
import io.polarj.sql.lex.TokenKind;
import io.polarj.sql.variable.VariableReference;
import io.polarj.sql.variable.VariableScope;
import java.util.List;

/** Parses the assignments of SET. Single use. */
final class SetParser {
  private final TokenCursor tokens;

  /** The most recent scope keyword also applies to later assignments that have none. */
  private VariableScope scope = VariableScope.SESSION;

  SetParser(TokenCursor tokens) {
    this.tokens = tokens;
  }

  SessionCommand parse() {
    boolean scoped = acceptScope();
    return new SessionCommand.SetVariables(
        tokens.accept("TRANSACTION")
            ? tokens.list(() -> characteristic(scoped ? scope : VariableScope.BOTH))
            : tokens.list(this::assignment));
  }

  Assignment assignment() {
    if (tokens.accept("NAMES")) {
      return new Assignment.Names(
          nameOrDefault(), tokens.accept("COLLATE") ? nameOrDefault() : null);
    }
    if (tokens.acceptAll("CHARACTER", "SET") || tokens.accept("CHARSET")) {
      return new Assignment.ClientCharset(nameOrDefault());
    }
    if (tokens.peek().kind() == TokenKind.SYSTEM_VARIABLE) {
      VariableReference target = VariableReference.parse(tokens.next().text());
      return new Assignment.ToSystemVariable(target.variable().name(), target.scope(), value());
    }
    if (tokens.peek().kind() == TokenKind.USER_VARIABLE) {
      String name = tokens.next().text();
      equalsSign();
      return new Assignment.ToUserVariable(name, tokens.expression());
    }
    acceptScope();
    return new Assignment.ToSystemVariable(tokens.name(), scope, value());
  }

  private boolean acceptScope() {
    if (tokens.accept("PERSIST") || tokens.accept("PERSIST_ONLY")) {
      throw SqlError.NOT_SUPPORTED_YET.with("SET PERSIST");
    }
    boolean global = tokens.accept("GLOBAL");
    if (global || tokens.accept("SESSION") || tokens.accept("LOCAL")) {
      scope = global ? VariableScope.GLOBAL : VariableScope.SESSION;
      return true;
    }
    return false;
  }

  private String nameOrDefault() {
    return tokens.accept("DEFAULT") ? null : tokens.nameOrString();
  }

  private Assignment.Value value() {
    equalsSign();
    if (!endsAt(tokens.peek(1))
        || (tokens.peek().isName()
            && tokens.options().variables().variable(List.of(tokens.peek().text())) != null)) {
      return new Assignment.Computed(tokens.expression());
    }
    return switch (tokens.peek().kind()) {
      case STRING -> new Assignment.Literal(TokenCursor.string(tokens.next()));
      case INTEGER, DECIMAL -> new Assignment.Literal(tokens.next().value());
      case QUOTED_IDENTIFIER -> new Assignment.Word(tokens.next().text());
      case WORD -> word(tokens.next());
      default -> new Assignment.Computed(tokens.expression());
    };
  }

  private static Assignment.Value word(Token token) {
    return switch (token.upper()) {
      case "DEFAULT" -> new Assignment.Default();
      case "NULL" -> new Assignment.Literal(null);
      case "TRUE" -> new Assignment.Literal(1L);
      case "FALSE" -> new Assignment.Literal(0L);
      default -> new Assignment.Word(token.text());
    };
  }

  private Assignment characteristic(VariableScope target) {
    if (tokens.acceptAll("ISOLATION", "LEVEL")) {
      return new Assignment.ToSystemVariable(
          "transaction_isolation", target, new Assignment.Literal(isolationName()));
    }
    return new Assignment.ToSystemVariable(
        "transaction_read_only",
        target,
        new Assignment.Literal(TransactionParser.readOnly(tokens) ? 1L : 0L));
  }

  private String isolationName() {
    if (tokens.acceptAll("READ", "COMMITTED")) {
      return "READ-COMMITTED";
    }
    if (tokens.acceptAll("READ", "UNCOMMITTED")) {
      return "READ-UNCOMMITTED";
    }
    if (tokens.acceptAll("REPEATABLE", "READ")) {
      return "REPEATABLE-READ";
    }
    if (tokens.accept("SERIALIZABLE")) {
      return "SERIALIZABLE";
    }
    throw tokens.syntaxError();
  }

  private void equalsSign() {
    if (!tokens.acceptSymbol(":=")) {
      tokens.expectSymbol("=");
    }
  }

  private static boolean endsAt(Token token) {
    return token.kind() == TokenKind.END || token.isOperator(",") || token.isOperator(";");
  }
}
