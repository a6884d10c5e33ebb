package io.polarj.sql.parse;

import io.polarj.sql.lex.Token;
import io.polarj.sql.lex.TokenKind;
import io.polarj.sql.metadata.variable.VariableReference;
import io.polarj.sql.metadata.variable.VariableScope;
import io.polarj.sql.parse.ast.Assignment;
import io.polarj.sql.parse.ast.SessionCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Parses the assignments of SET. Single use. */
final class SetParser {
  private static final Set<String> PERSISTENT = Set.of("PERSIST", "PERSIST_ONLY");

  private final TokenCursor tokens;

  /** The most recent scope keyword also applies to later assignments that have none. */
  private VariableScope scope = VariableScope.SESSION;

  /** That keyword if it is one of {@link #PERSISTENT}, or else null. */
  private String persistence;

  SetParser(TokenCursor tokens) {
    this.tokens = tokens;
  }

  SessionCommand parse() {
    boolean scoped = acceptScope();
    if (tokens.accept("TRANSACTION")) {
      return new SessionCommand.SetVariables(
          tokens.list(() -> characteristic(scoped ? scope : VariableScope.BOTH)));
    }
    List<Assignment> assignments = new ArrayList<>();
    assignments.add(scoped ? assign(tokens.name(), scope, value()) : assignment());
    while (tokens.acceptSymbol(",")) {
      assignments.add(assignment());
    }
    return new SessionCommand.SetVariables(assignments);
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
      String written = tokens.next().text();
      String[] parts = written.toUpperCase(Locale.ROOT).split("\\.", 2);
      if (parts.length == 2 && PERSISTENT.contains(parts[0])) {
        return persist(parts[0], written.substring(parts[0].length() + 1), value());
      }
      VariableReference target = VariableReference.parse(written);
      return new Assignment.ToSystemVariable(target.variable().name(), target.scope(), value());
    }
    if (tokens.peek().kind() == TokenKind.USER_VARIABLE) {
      String name = tokens.next().text();
      equalsSign();
      return new Assignment.ToUserVariable(name, tokens.expression());
    }
    acceptScope();
    return assign(tokens.name(), scope, value());
  }

  private Assignment assign(String name, VariableScope target, Assignment.Value value) {
    return persistence == null
        ? new Assignment.ToSystemVariable(name, target, value)
        : persist(persistence, name, value);
  }

  private static Assignment persist(String keyword, String name, Assignment.Value value) {
    return new Assignment.Persist(name, keyword.equals("PERSIST_ONLY"), value);
  }

  private boolean acceptScope() {
    if (PERSISTENT.stream().anyMatch(tokens.peek()::is)) {
      persistence = tokens.next().upper();
      return true;
    }
    boolean global = tokens.accept("GLOBAL");
    if (global || tokens.accept("SESSION") || tokens.accept("LOCAL")) {
      persistence = null;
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
      return assign("transaction_isolation", target, new Assignment.Literal(isolationName()));
    }
    return assign(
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
