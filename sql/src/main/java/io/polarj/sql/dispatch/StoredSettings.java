package io.polarj.sql.dispatch;

import io.polarj.engine.api.Engine;
import io.polarj.platform.FormatLevel;
import io.polarj.sql.lex.Token;
import io.polarj.sql.lex.TokenKind;
import io.polarj.sql.metadata.variable.CacheVariables;
import io.polarj.sql.metadata.variable.SystemVariable;
import io.polarj.sql.metadata.variable.VariableCatalog;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The variables and the AES arguments that older releases lack. See {@link StoredDefinitions}. */
@NullMarked
final class StoredSettings {
  /** The commas within one pair of parentheses. */
  private record Arguments(boolean ofAes, int commas) {}

  private StoredSettings() {}

  static void checkVariables(List<Token> tokens, Engine engine) {
    for (int i = 0; i < tokens.size() - 1; i++) {
      Token token = tokens.get(i);
      boolean assigned = tokens.get(i + 1).isOperator("=") || tokens.get(i + 1).isOperator(":=");
      if (token.kind() == TokenKind.SYSTEM_VARIABLE || (token.isName() && assigned)) {
        VariableCatalog.find(token.text().substring(token.text().indexOf('.') + 1))
            .ifPresent(variable -> requireKnown(variable, engine));
      }
    }
  }

  private static void requireKnown(SystemVariable<?> variable, Engine engine) {
    if (variable.isNew() || CacheVariables.NEW_IN_0_6.contains(variable)) {
      FormatLevel level = variable.isNew() ? variable.knownFrom() : FormatLevel.V0_6;
      engine.requireFormat(level, "A stored program that uses " + variable);
    }
  }

  static void checkAesCalls(List<Token> tokens, Engine engine) {
    Deque<Arguments> open = new ArrayDeque<>();
    for (int i = 1; i < tokens.size(); i++) {
      Token token = tokens.get(i);
      if (token.isOperator("(")) {
        Token name = tokens.get(i - 1);
        open.push(new Arguments(name.is("AES_ENCRYPT") || name.is("AES_DECRYPT"), 0));
      } else if (token.isOperator(")")) {
        open.poll();
      } else if (token.isOperator(",") && !open.isEmpty()) {
        Arguments call = open.pop();
        if (call.ofAes() && call.commas() > 0) {
          engine.requireFormat(FormatLevel.V0_5, "A stored call of AES with a vector");
        }
        open.push(new Arguments(call.ofAes(), call.commas() + 1));
      }
    }
  }
}
