package io.polarj.sql.audit;

import io.polarj.sql.parse.ast.AccountCommand;
import io.polarj.sql.parse.ast.BinlogCommand;
import io.polarj.sql.parse.ast.LoadData;
import io.polarj.sql.parse.ast.MySqlInsert;
import io.polarj.sql.parse.ast.NamedCommand;
import io.polarj.sql.parse.ast.ProgramCommand;
import io.polarj.sql.parse.ast.ProgramDdl;
import io.polarj.sql.parse.ast.ReplicaCommand;
import io.polarj.sql.parse.ast.SessionCommand;
import io.polarj.sql.parse.ast.Show;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.parse.ast.ViewCommand;
import org.jspecify.annotations.NullMarked;

/**
 * The action of every statement kind, in one spelling. The switches have no default branch, so a
 * new kind does not compile without one.
 */
@NullMarked
final class Actions {
  private Actions() {}

  static String of(Statement statement) {
    return switch (statement) {
      case Statement.Query _ -> "SELECT";
      case Statement.Dml dml ->
          dml.node() instanceof MySqlInsert insert && insert.mode() == Statement.InsertMode.REPLACE
              ? "REPLACE"
              : dml.node().getKind().name();
      case Statement.Explain explain ->
          (explain.analyze() ? "EXPLAIN ANALYZE " : "EXPLAIN ") + of(explain.statement());
      case Statement.Ddl ddl -> ddl(ddl);
      case ViewCommand.Define define ->
          switch (define.mode()) {
            case CREATE -> "CREATE VIEW";
            case REPLACE -> "CREATE OR REPLACE VIEW";
            case ALTER -> "ALTER VIEW";
          };
      case ViewCommand.Drop _ -> "DROP VIEW";
      case ProgramDdl ddl -> programDdl(ddl);
      case ProgramCommand.Call _ -> "CALL";
      case ProgramCommand.Signal signal -> signal.resignal() ? "RESIGNAL" : "SIGNAL";
      case ProgramCommand.GetDiagnostics _ -> "GET DIAGNOSTICS";
      case NamedCommand.Prepare _ -> "PREPARE";
      case NamedCommand.Execute _ -> "EXECUTE";
      case NamedCommand.Deallocate _ -> "DEALLOCATE PREPARE";
      case LoadData _ -> "LOAD DATA";
      case Show show -> "SHOW " + show.kind().spellings().getFirst();
      case AccountCommand command -> account(command);
      case SessionCommand command -> session(command);
      case BinlogCommand command -> binlog(command);
      case ReplicaCommand command -> replica(command);
    };
  }

  private static String ddl(Statement.Ddl ddl) {
    String table = ddl.temporary() ? "TEMPORARY TABLE" : "TABLE";
    return switch (ddl) {
      case Statement.CreateDatabase _ -> "CREATE DATABASE";
      case Statement.AlterDatabase _ -> "ALTER DATABASE";
      case Statement.DropDatabase _ -> "DROP DATABASE";
      case Statement.CreateTable _, Statement.CreateTableLike _ -> "CREATE " + table;
      case Statement.DropTable _ -> "DROP " + table;
      case Statement.AlterTable _ -> "ALTER TABLE";
      case Statement.RenameTable _ -> "RENAME TABLE";
      case Statement.Truncate _ -> "TRUNCATE TABLE";
      case Statement.CreateIndex _ -> "CREATE INDEX";
      case Statement.DropIndex _ -> "DROP INDEX";
    };
  }

  private static String programDdl(ProgramDdl ddl) {
    return switch (ddl) {
      case ProgramDdl.CreateRoutine create -> "CREATE " + create.kind().name();
      case ProgramDdl.AlterRoutine alter -> "ALTER " + alter.kind().name();
      case ProgramDdl.DropRoutine drop -> "DROP " + drop.kind().name();
      case ProgramDdl.CreateTrigger _ -> "CREATE TRIGGER";
      case ProgramDdl.DropTrigger _ -> "DROP TRIGGER";
      case ProgramDdl.CreateEvent _ -> "CREATE EVENT";
      case ProgramDdl.AlterEvent _ -> "ALTER EVENT";
      case ProgramDdl.DropEvent _ -> "DROP EVENT";
    };
  }

  private static String account(AccountCommand command) {
    return switch (command) {
      case AccountCommand.CreateUser create -> create.role() ? "CREATE ROLE" : "CREATE USER";
      case AccountCommand.DropUser drop -> drop.role() ? "DROP ROLE" : "DROP USER";
      case AccountCommand.AlterUser _ -> "ALTER USER";
      case AccountCommand.RenameUser _ -> "RENAME USER";
      case AccountCommand.ChangePrivileges change -> change.revoke() ? "REVOKE" : "GRANT";
      case AccountCommand.ChangeRoles change -> change.revoke() ? "REVOKE" : "GRANT";
      case AccountCommand.RevokeAll _ -> "REVOKE ALL";
      case AccountCommand.SetDefaultRole _ -> "SET DEFAULT ROLE";
      case AccountCommand.SetRole _ -> "SET ROLE";
      case AccountCommand.ShowGrants _ -> "SHOW GRANTS";
      case AccountCommand.ShowCreateUser _ -> "SHOW CREATE USER";
    };
  }

  private static String session(SessionCommand command) {
    return switch (command) {
      case SessionCommand.Begin _ -> "BEGIN";
      case SessionCommand.Complete end -> end.commit() ? "COMMIT" : "ROLLBACK";
      case SessionCommand.SetSavepoint _ -> "SAVEPOINT";
      case SessionCommand.RollbackToSavepoint _ -> "ROLLBACK TO SAVEPOINT";
      case SessionCommand.ReleaseSavepoint _ -> "RELEASE SAVEPOINT";
      case SessionCommand.Xa xa -> "XA " + xa.verb().name().replace('_', ' ');
      case SessionCommand.XaRecover _ -> "XA RECOVER";
      case SessionCommand.SetVariables _ -> "SET";
      case SessionCommand.ResetPersist _ -> "RESET PERSIST";
      case SessionCommand.ResetList list ->
          String.join(", ", list.resets().stream().map(Actions::of).distinct().toList());
      case SessionCommand.Use _ -> "USE";
      case SessionCommand.Kill kill -> kill.connection() ? "KILL" : "KILL QUERY";
      case SessionCommand.Do _ -> "DO";
      case SessionCommand.BuiltInComponent component ->
          component.install() ? "INSTALL COMPONENT" : "UNINSTALL COMPONENT";
      case SessionCommand.LockTables _ -> "LOCK TABLES";
      case SessionCommand.UnlockTables _ -> "UNLOCK TABLES";
      case SessionCommand.Flush flush ->
          flush.withReadLock() ? "FLUSH TABLES WITH READ LOCK" : "FLUSH";
      case SessionCommand.Maintain maintain -> maintain.operation().name() + " TABLE";
      case SessionCommand.Flashback _ -> "FLASHBACK TABLE";
      case SessionCommand.Checksum _ -> "CHECKSUM TABLE";
      case SessionCommand.Diagnostics show -> show.errorsOnly() ? "SHOW ERRORS" : "SHOW WARNINGS";
      case SessionCommand.Standby _ -> "STANDBY";
    };
  }

  private static String binlog(BinlogCommand command) {
    return switch (command) {
      case BinlogCommand.ShowStatus _ -> "SHOW BINARY LOG STATUS";
      case BinlogCommand.ShowFiles _ -> "SHOW BINARY LOGS";
      case BinlogCommand.ShowEvents _ -> "SHOW BINLOG EVENTS";
      case BinlogCommand.PurgeTo _, BinlogCommand.PurgeBefore _ -> "PURGE BINARY LOGS";
      case BinlogCommand.Reset _ -> "RESET BINARY LOGS AND GTIDS";
    };
  }

  private static String replica(ReplicaCommand command) {
    return switch (command) {
      case ReplicaCommand.ChangeSource _ -> "CHANGE REPLICATION SOURCE";
      case ReplicaCommand.ChangeFilter _ -> "CHANGE REPLICATION FILTER";
      case ReplicaCommand.Start _ -> "START REPLICA";
      case ReplicaCommand.Stop _ -> "STOP REPLICA";
      case ReplicaCommand.Reset _ -> "RESET REPLICA";
      case ReplicaCommand.SetApplied _ -> "SET GTID_PURGED";
      case ReplicaCommand.AttachToMigration _ -> "MIGRATION ATTACH";
      case ReplicaCommand.SetMigration _ -> "MIGRATION SET";
      case ReplicaCommand.CheckSource _ -> "MIGRATION CHECK";
      case ReplicaCommand.ShowChanges _ -> "MIGRATION CHANGES";
      case ReplicaCommand.ShowMigration _ -> "MIGRATION STATUS";
    };
  }
}
