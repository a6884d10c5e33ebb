package io.polarj.sql.exec.admin;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.metadata.variable.MemoryVariables;
import io.polarj.sql.parse.ast.AccountCommand;
import io.polarj.sql.parse.ast.PartitionAction;
import io.polarj.sql.parse.ast.ProgramDdl;
import io.polarj.sql.parse.ast.SessionCommand;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.parse.ast.ViewCommand;
import io.polarj.sql.session.Session;
import org.jspecify.annotations.NullMarked;

/**
 * Enforces polarj_catalog_memory_limit. Statements that remove or rename always pass. So do those
 * that only set fields of a fixed size, so that an administrator can still lock an account, change
 * a password or disable an event.
 */
@NullMarked
public final class CatalogLimit {
  private CatalogLimit() {}

  public static void check(Statement statement, Session session) {
    if (grows(statement)) {
      requireRoom(session);
    }
  }

  static void requireRoom(Session session) {
    long bytes = session.services().engine().catalog().heapBytes();
    if (bytes >= session.variable(MemoryVariables.CATALOG_LIMIT)) {
      throw SqlError.CATALOG_MEMORY_LIMIT.with(bytes);
    }
  }

  private static boolean grows(Statement statement) {
    return switch (statement) {
      case Statement.CreateTable create -> !create.temporary();
      case Statement.CreateTableLike create -> !create.temporary();
      case Statement.AlterTable alter -> alter.actions().stream().anyMatch(CatalogLimit::grows);
      case AccountCommand.ChangePrivileges change -> !change.revoke();
      case AccountCommand.ChangeRoles change -> !change.revoke();
      case AccountCommand.AlterUser alter -> alter.options().attribute() != null;
      case AccountCommand.SetDefaultRole set ->
          set.roles().allExcept() || !set.roles().names().isEmpty();
      case ProgramDdl.AlterEvent alter -> alter.body() != null || alter.options().comment() != null;
      case SessionCommand.Maintain maintain ->
          maintain.histograms() != null && !maintain.histograms().drops();
      case Statement.CreateDatabase _,
          Statement.CreateIndex _,
          ViewCommand.Define _,
          ProgramDdl.CreateRoutine _,
          ProgramDdl.AlterRoutine _,
          ProgramDdl.CreateTrigger _,
          ProgramDdl.CreateEvent _,
          AccountCommand.CreateUser _ ->
          true;
      default -> false;
    };
  }

  private static boolean grows(Statement.AlterAction action) {
    return switch (action) {
      case Statement.AlterAction.DropIndex _,
          Statement.AlterAction.DropColumn _,
          Statement.AlterAction.DropConstraint _,
          Statement.AlterAction.RenameTo _ ->
          false;
      case Statement.AlterAction.Partitions partitions ->
          !(partitions.action() instanceof PartitionAction.Drop);
      default -> true;
    };
  }
}
