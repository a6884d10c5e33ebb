package io.polarj.sql.dispatch;

import io.polarj.engine.api.Engine;
import io.polarj.platform.FormatLevel;
import io.polarj.sql.lex.Lexer;
import io.polarj.sql.lex.Token;
import io.polarj.sql.metadata.variable.CharsetVariables;
import io.polarj.sql.parse.ast.Outline;
import io.polarj.sql.parse.ast.ProgramDdl;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.parse.ast.ViewCommand;
import io.polarj.sql.session.Session;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps what earlier releases cannot parse or evaluate out of tables, views and stored programs,
 * until an upgrade can no longer be rolled back.
 */
@NullMarked
final class StoredDefinitions {
  private StoredDefinitions() {}

  static void requireFormat(Statement statement, Outline outline, Session session) {
    Engine engine = session.services().engine();
    boolean stores =
        statement instanceof Statement.Ddl
            || statement instanceof ViewCommand
            || statement instanceof ProgramDdl;
    if (stores && !engine.formatLevel().atLeast(FormatLevel.NEWEST)) {
      if (CharsetVariables.isNew(session.variable(CharsetVariables.CHARACTER_SET_CLIENT))) {
        engine.requireFormat(FormatLevel.V0_5, "A definition from a client that uses dec8");
      }
      List<Token> tokens = Lexer.tokens(outline.text(), outline.lexerOptions());
      StoredSettings.checkAesCalls(tokens, engine);
      StoredSpatialCalls.requireFormat(tokens, engine);
      StoredSyntax.requireFormat(tokens, engine);
      if (statement instanceof ProgramDdl) {
        StoredSettings.checkVariables(tokens, engine);
      }
    }
  }
}
