package io.polarj.binlog.capture;

import io.polarj.sql.lex.Token;
import io.polarj.sql.lex.TokenKind;
import io.polarj.sql.parse.ast.AccountCommand;
import io.polarj.sql.parse.ast.BinlogCommand;
import io.polarj.sql.parse.ast.LoadData;
import io.polarj.sql.parse.ast.NamedCommand;
import io.polarj.sql.parse.ast.ProgramCommand;
import io.polarj.sql.parse.ast.ProgramDdl;
import io.polarj.sql.parse.ast.ReplicaCommand;
import io.polarj.sql.parse.ast.SessionCommand;
import io.polarj.sql.parse.ast.Show;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.parse.ast.ViewCommand;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether MySQL 8.4 accepts a statement in a stored program. The switches have no default
 * branch, so a new kind of statement does not compile without a decision.
 */
@NullMarked
final class MysqlStatements {
  private MysqlStatements() {}

  /** The words that MySQL refuses, or null if it accepts the statement. */
  static @Nullable String refused(Statement statement, List<Token> tokens) {
    return switch (statement) {
      case Statement.Query _, Statement.Dml _, Statement.Explain _ -> null;
      case Statement.CreateDatabase _,
          Statement.AlterDatabase _,
          Statement.DropDatabase _,
          Statement.CreateTable _,
          Statement.CreateTableLike _,
          Statement.AlterTable _,
          Statement.RenameTable _,
          Statement.Truncate _,
          Statement.DropTable _,
          Statement.CreateIndex _,
          Statement.DropIndex _ ->
          null;
      case ProgramCommand.Call _, ProgramCommand.Signal _, ProgramCommand.GetDiagnostics _ -> null;
      case NamedCommand.Prepare _, NamedCommand.Execute _, NamedCommand.Deallocate _ -> null;
      // The parser admits only those of these that MySQL does.
      case ProgramDdl _, AccountCommand _ -> null;
      case LoadData _ -> "LOAD DATA";
      case ViewCommand.Define view -> view.mode() == ViewCommand.Mode.ALTER ? "ALTER VIEW" : null;
      case ViewCommand.Drop _ -> null;
      case Show show -> show(show.kind());
      case SessionCommand command -> session(command, tokens);
      case BinlogCommand.ShowEvents _ -> null;
      case BinlogCommand.ShowStatus _,
          BinlogCommand.ShowFiles _,
          BinlogCommand.PurgeTo _,
          BinlogCommand.PurgeBefore _,
          BinlogCommand.Reset _,
          ReplicaCommand.ChangeSource _,
          ReplicaCommand.Start _,
          ReplicaCommand.Stop _,
          ReplicaCommand.Reset _ ->
          removedKeyword(tokens);
      case ReplicaCommand.ChangeFilter _, ReplicaCommand.SetApplied _ -> null;
      case ReplicaCommand.AttachToMigration _,
          ReplicaCommand.SetMigration _,
          ReplicaCommand.CheckSource _,
          ReplicaCommand.ShowChanges _,
          ReplicaCommand.ShowMigration _ ->
          "MIGRATION";
    };
  }

  private static @Nullable String session(SessionCommand command, List<Token> tokens) {
    return switch (command) {
      case SessionCommand.Flashback _ -> "FLASHBACK";
      case SessionCommand.Standby _ -> "STANDBY";
      case SessionCommand.Use _ -> "USE";
      case SessionCommand.LockTables _ -> "LOCK";
      case SessionCommand.UnlockTables _ -> "UNLOCK";
      case SessionCommand.ResetList _ -> removedKeyword(tokens);
      case SessionCommand.Flush flush ->
          flush.options().contains(SessionCommand.FlushOption.HOSTS) ? "FLUSH HOSTS" : null;
      // MySQL accepts ALTER TABLE ... CHECK PARTITION, which is the same command.
      case SessionCommand.Maintain _ -> tokens.getFirst().is("CHECK") ? "CHECK TABLE" : null;
      case SessionCommand.Begin _,
          SessionCommand.Complete _,
          SessionCommand.SetSavepoint _,
          SessionCommand.RollbackToSavepoint _,
          SessionCommand.ReleaseSavepoint _,
          SessionCommand.Xa _,
          SessionCommand.XaRecover _,
          SessionCommand.SetVariables _,
          SessionCommand.ResetPersist _,
          SessionCommand.Kill _,
          SessionCommand.Do _,
          SessionCommand.BuiltInComponent _,
          SessionCommand.Checksum _,
          SessionCommand.Diagnostics _ ->
          null;
    };
  }

  private static @Nullable String show(Show.Kind kind) {
    return switch (kind) {
      case SLAVE_STATUS, SLAVE_HOSTS -> "SHOW SLAVE";
      case DATABASES,
          TABLES,
          TABLE_STATUS,
          OPEN_TABLES,
          CREATE_DATABASE_IF_NOT_EXISTS,
          CREATE_DATABASE,
          CREATE_TABLE,
          CREATE_VIEW,
          CREATE_PROCEDURE,
          CREATE_FUNCTION,
          CREATE_TRIGGER,
          CREATE_EVENT,
          COLUMNS,
          INDEXES,
          TRIGGERS,
          EVENTS,
          PROCEDURE_STATUS,
          FUNCTION_STATUS,
          GLOBAL_VARIABLES,
          VARIABLES,
          GLOBAL_STATUS,
          STATUS,
          PROCESSLIST,
          ENGINE_INNODB_STATUS,
          ENGINE_DETAILS,
          ENGINES,
          COLLATION,
          CHARACTER_SET,
          REPLICA_STATUS,
          REPLICAS,
          PLUGINS,
          PRIVILEGES,
          PROFILES ->
          null;
    };
  }

  /** MySQL has removed the spellings with MASTER and SLAVE, which give the same syntax trees. */
  private static @Nullable String removedKeyword(List<Token> tokens) {
    return tokens.stream()
        .filter(token -> token.kind() == TokenKind.WORD)
        .map(Token::upper)
        .filter(word -> word.equals("SLAVE") || word.equals("MASTER") || word.startsWith("MASTER_"))
        .findFirst()
        .map(word -> tokens.getFirst().upper() + " " + word)
        .orElse(null);
  }
}
