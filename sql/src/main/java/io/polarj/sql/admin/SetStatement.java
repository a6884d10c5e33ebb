package io.polarj.sql.admin;

import io.polarj.engine.schema.Collation;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.lex.Token;
import io.polarj.sql.lex.TokenKind;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.UserVariable;
import io.polarj.sql.session.VariableAssignments;
import io.polarj.sql.type.Collations;
import io.polarj.sql.variable.CharsetVariables;
import io.polarj.sql.variable.VariableCatalog;
import io.polarj.sql.variable.VariableReference;
import io.polarj.sql.variable.VariableScope;
import io.polarj.sql.variable.Variables;
import java.util.Locale;
import java.util.function.Function;

/**
 * SET in all its forms. Values that are literals or bare words are taken as they stand; anything
 * else is evaluated as an expression by the executor.
 */
final class SetStatement {
  private final Words words;
  private final Session session;
  private final VariableAssignments assignments;
  private final Function<String, UserVariable> evaluator;

  /** The most recent scope keyword also applies to later assignments that have none. */
  private VariableScope scope = VariableScope.SESSION;

  SetStatement(Words words, Session session, Function<String, UserVariable> evaluator) {
    this.words = words;
    this.session = session;
    this.assignments = new VariableAssignments(session);
    this.evaluator = evaluator;
  }

  void run() {
    do {
      assignment();
    } while (words.acceptSymbol(","));
    words.expectEnd();
    assignments.apply();
  }

  private void assignment() {
    if (words.accept("NAMES")) {
      String charset = clientCharset();
      String collation =
          words.accept("COLLATE") && !words.accept("DEFAULT") ? words.nameOrString() : null;
      connectionCollation(Collations.of(charset, collation, null));
    } else if (words.acceptAll("CHARACTER", "SET") || words.accept("CHARSET")) {
      clientCharset();
      connectionCollation(session.variable(CharsetVariables.COLLATION_DATABASE));
    } else if (words.peek().is("PASSWORD") || words.peek().is("ROLE")) {
      throw SqlError.NOT_SUPPORTED_YET.with("SET " + words.peek().text());
    } else if (words.peek().kind() == TokenKind.SYSTEM_VARIABLE) {
      VariableReference target = VariableReference.parse(words.next().text());
      equalsSign();
      assignments.system(target.variable(), target.scope(), value());
    } else if (words.peek().kind() == TokenKind.USER_VARIABLE) {
      String name = words.next().text();
      equalsSign();
      assignments.user(name, evaluator.apply(words.expressionText()));
    } else {
      boolean scoped = acceptScope();
      if (words.accept("TRANSACTION")) {
        transaction(scoped ? scope : VariableScope.BOTH);
      } else {
        String name = words.name();
        equalsSign();
        assignments.system(VariableCatalog.require(name), scope, value());
      }
    }
  }

  private boolean acceptScope() {
    if (words.accept("PERSIST") || words.accept("PERSIST_ONLY")) {
      throw SqlError.NOT_SUPPORTED_YET.with("SET PERSIST");
    }
    boolean global = words.accept("GLOBAL");
    if (global || words.accept("SESSION") || words.accept("LOCAL")) {
      scope = global ? VariableScope.GLOBAL : VariableScope.SESSION;
      return true;
    }
    return false;
  }

  /** Reads the name of a character set and assigns it for statements and results. */
  private String clientCharset() {
    String charset =
        words.accept("DEFAULT")
            ? session
                .services()
                .globals()
                .values()
                .get(CharsetVariables.CHARACTER_SET_CLIENT)
                .sqlName()
            : words.nameOrString();
    assignments.system(CharsetVariables.CHARACTER_SET_CLIENT, VariableScope.SESSION, charset);
    assignments.system(CharsetVariables.CHARACTER_SET_RESULTS, VariableScope.SESSION, charset);
    return charset;
  }

  private void connectionCollation(Collation collation) {
    assignments.system(
        CharsetVariables.COLLATION_CONNECTION, VariableScope.SESSION, collation.sqlName());
  }

  private Object value() {
    Token token = words.peek();
    if (endsAt(words.peek(1))) {
      switch (token.kind()) {
        case STRING -> {
          return Words.string(words.next());
        }
        case QUOTED_IDENTIFIER -> {
          return words.next().text();
        }
        case WORD -> {
          String word = words.next().text();
          return switch (word.toUpperCase(Locale.ROOT)) {
            case "NULL" -> null;
            case "DEFAULT" -> VariableAssignments.DEFAULT;
            case "TRUE" -> 1L;
            case "FALSE" -> 0L;
            default -> word;
          };
        }
        case INTEGER, DECIMAL -> {
          return words.next().value();
        }
        default -> {}
      }
    }
    return evaluator.apply(words.expressionText()).value();
  }

  private void transaction(VariableScope target) {
    do {
      if (words.acceptAll("ISOLATION", "LEVEL")) {
        assignments.system(Variables.TRANSACTION_ISOLATION, target, isolationName());
      } else if (words.acceptAll("READ", "ONLY")) {
        assignments.system(Variables.TRANSACTION_READ_ONLY, target, "ON");
      } else if (words.acceptAll("READ", "WRITE")) {
        assignments.system(Variables.TRANSACTION_READ_ONLY, target, "OFF");
      } else {
        throw words.syntaxError();
      }
    } while (words.acceptSymbol(","));
  }

  private String isolationName() {
    if (words.acceptAll("READ", "COMMITTED")) {
      return "READ-COMMITTED";
    }
    if (words.acceptAll("READ", "UNCOMMITTED")) {
      return "READ-UNCOMMITTED";
    }
    if (words.acceptAll("REPEATABLE", "READ")) {
      return "REPEATABLE-READ";
    }
    if (words.accept("SERIALIZABLE")) {
      return "SERIALIZABLE";
    }
    throw words.syntaxError();
  }

  private void equalsSign() {
    if (!words.acceptSymbol(":=")) {
      words.expectSymbol("=");
    }
  }

  private static boolean endsAt(Token token) {
    return token.kind() == TokenKind.END || token.isOperator(",") || token.isOperator(";");
  }
}
