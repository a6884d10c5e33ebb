package io.polarj.sql.parse;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.parse.ast.Assignment;
import io.polarj.sql.parse.ast.BinlogCommand;
import io.polarj.sql.parse.ast.NamedCommand;
import io.polarj.sql.parse.ast.ProgramCommand;
import io.polarj.sql.parse.ast.SessionCommand;
import io.polarj.sql.parse.ast.Show;
import io.polarj.sql.parse.ast.Statement;
import java.util.Set;

/** The statements that stored programs may not contain. */
public final class ProgramRules {
  private ProgramRules() {}

  /** Checks the first words of a statement in any stored program. */
  static void requireAllowed(TokenCursor tokens) {
    String first = tokens.peek().upper();
    if (Set.of("USE", "LOCK", "UNLOCK", "LOAD").contains(first)) {
      throw SqlError.SP_BADSTATEMENT.with(first.equals("LOAD") ? "LOAD DATA" : first);
    }
    EventParser.requireNoBody(tokens);
    String kind = ProgramDdlParser.objectKind(tokens, 1);
    if (kind != null && first.equals("CREATE")) {
      throw SqlError.SP_NO_RECURSIVE_CREATE.with(kind);
    }
    if (kind != null && !kind.equals("TRIGGER") && Set.of("ALTER", "DROP").contains(first)) {
      throw SqlError.SP_NO_DROP_SP.with(kind);
    }
  }

  /** Checks a statement that runs inside a function or trigger; {@code kind} names which. */
  public static void requireAllowedIn(String kind, Statement statement) {
    switch (statement) {
      case Statement.Query query when !query.targets().isEmpty() -> {}
      case Statement.Query _,
          Statement.Explain _,
          Show _,
          SessionCommand.Diagnostics _,
          SessionCommand.Checksum _,
          BinlogCommand.Listing _,
          SessionCommand.Maintain _ ->
          throw SqlError.SP_NO_RETSET.with(kind);
      case NamedCommand _ -> throw SqlError.STMT_NOT_ALLOWED_IN_SF_OR_TRG.with("Dynamic SQL");
      case SessionCommand.Flush _ -> throw SqlError.STMT_NOT_ALLOWED_IN_SF_OR_TRG.with("FLUSH");
      case SessionCommand.Flashback _ ->
          throw SqlError.STMT_NOT_ALLOWED_IN_SF_OR_TRG.with("FLASHBACK");
      case SessionCommand.SetVariables set ->
          set.assignments().forEach(ProgramRules::requireAllowedAssignment);
      case Statement.Ddl ddl when ddl.temporary() -> {}
      case Statement.Dml _,
          ProgramCommand _,
          SessionCommand.Do _,
          SessionCommand.BuiltInComponent _,
          SessionCommand.Kill _,
          SessionCommand.SetSavepoint _,
          SessionCommand.RollbackToSavepoint _,
          SessionCommand.ReleaseSavepoint _ -> {}
      default -> throw SqlError.COMMIT_NOT_ALLOWED_IN_SF_OR_TRG.with();
    }
  }

  private static void requireAllowedAssignment(Assignment assignment) {
    if (assignment instanceof Assignment.Persist) {
      throw SqlError.STMT_NOT_ALLOWED_IN_SF_OR_TRG.with("SET PERSIST");
    }
    if (assignment instanceof Assignment.ToSystemVariable system
        && system.name().equalsIgnoreCase("autocommit")) {
      throw SqlError.SP_CANT_SET_AUTOCOMMIT.with();
    }
  }
}
