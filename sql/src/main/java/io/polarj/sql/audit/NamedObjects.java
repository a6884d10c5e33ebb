package io.polarj.sql.audit;

import io.polarj.engine.schema.Constraint;
import io.polarj.engine.schema.ForeignKey;
import io.polarj.sql.metadata.account.AccountName;
import io.polarj.sql.metadata.account.Resource;
import io.polarj.sql.metadata.program.RoutineKind;
import io.polarj.sql.metadata.variable.VariableScope;
import io.polarj.sql.parse.ast.AccountCommand;
import io.polarj.sql.parse.ast.AccountReference;
import io.polarj.sql.parse.ast.Assignment;
import io.polarj.sql.parse.ast.BinlogCommand;
import io.polarj.sql.parse.ast.LoadData;
import io.polarj.sql.parse.ast.NamedCommand;
import io.polarj.sql.parse.ast.PartitionAction;
import io.polarj.sql.parse.ast.ProgramCommand;
import io.polarj.sql.parse.ast.ProgramDdl;
import io.polarj.sql.parse.ast.ReplicaCommand;
import io.polarj.sql.parse.ast.SessionCommand;
import io.polarj.sql.parse.ast.Show;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.parse.ast.TableName;
import io.polarj.sql.parse.ast.Trees;
import io.polarj.sql.parse.ast.ViewCommand;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Collects the objects that a syntax tree names, qualified as its execution does. The tables of
 * queries and DML are left to the plan, which has resolved them.
 */
@NullMarked
final class NamedObjects {
  private static final int MAX_ACCOUNT_LENGTH = 320;

  private final Set<String> objects;
  private final @Nullable String database;
  private final AccountName self;

  NamedObjects(Set<String> objects, @Nullable String database, AccountName self) {
    this.objects = objects;
    this.database = database;
    this.self = self;
  }

  /** For a query or DML that failed before it had a plan. Its names need not exist. */
  void addUnresolved(Statement statement) {
    tables(Trees.tableNames(statement));
  }

  void add(Statement statement) {
    switch (statement) {
      case Statement.Query _,
          Statement.Dml _,
          Statement.Explain _,
          NamedCommand _,
          BinlogCommand _,
          ReplicaCommand _,
          ProgramCommand.Signal _,
          ProgramCommand.GetDiagnostics _ -> {}
      case LoadData load -> {
        addUnresolved(new Statement.Dml(load.insert()));
        objects.add(Footprint.object("file", load.file()));
      }
      case Statement.Ddl ddl -> ddl(ddl);
      case ViewCommand.Define define -> {
        table(define.name());
        addUnresolved(new Statement.Query(define.query(), List.of()));
      }
      case ViewCommand.Drop drop -> tables(drop.names());
      case ProgramDdl ddl -> programDdl(ddl);
      case ProgramCommand.Call call -> routine(RoutineKind.PROCEDURE, call.name());
      case Show show -> show(show);
      case AccountCommand command -> account(command);
      case SessionCommand command -> session(command);
    }
  }

  private void ddl(Statement.Ddl ddl) {
    switch (ddl) {
      case Statement.CreateDatabase create -> database(create.name());
      case Statement.AlterDatabase alter -> database(alter.name());
      case Statement.DropDatabase drop -> database(drop.name());
      case Statement.CreateTable create -> {
        table(create.name());
        create.constraints().forEach(constraint -> parent(create.name(), constraint));
      }
      case Statement.CreateTableLike create -> tables(List.of(create.name(), create.like()));
      case Statement.DropTable drop -> tables(drop.names());
      case Statement.Truncate truncate -> table(truncate.table());
      case Statement.CreateIndex create -> {
        table(create.table());
        part("index", create.index().name());
      }
      case Statement.DropIndex drop -> {
        table(drop.table());
        part("index", drop.index());
      }
      case Statement.RenameTable rename ->
          rename.renames().forEach(step -> tables(List.of(step.from(), step.to())));
      case Statement.AlterTable alter -> {
        table(alter.table());
        alter.actions().forEach(action -> alteration(alter.table(), action));
      }
    }
  }

  /** Other tables, and the parts that the table gains, changes or loses. */
  private void alteration(TableName table, Statement.AlterAction action) {
    switch (action) {
      case Statement.AlterAction.RenameTo rename -> table(rename.name());
      case Statement.AlterAction.PutColumn put -> {
        part("column", put.replaced());
        part("column", put.column().name());
      }
      case Statement.AlterAction.DropColumn drop -> part("column", drop.name());
      case Statement.AlterAction.RenameColumn rename -> part("column", rename.from());
      case Statement.AlterAction.SetDefault set -> part("column", set.column());
      case Statement.AlterAction.ColumnVisibility set -> part("column", set.column());
      case Statement.AlterAction.RenameIndex rename -> part("index", rename.from());
      case Statement.AlterAction.IndexVisibility set -> part("index", set.name());
      case Statement.AlterAction.EnforceCheck set -> part("constraint", set.name());
      case Statement.AlterAction.AddConstraint add -> {
        part("constraint", add.constraint().name());
        parent(table, add.constraint());
      }
      case Statement.AlterAction.AddIndex add -> part("index", add.index().name());
      case Statement.AlterAction.DropIndex drop -> part("index", drop.name());
      case Statement.AlterAction.DropConstraint drop -> part("constraint", drop.name());
      case Statement.AlterAction.Partitions(PartitionAction.Exchange exchange) ->
          table(exchange.other());
      case Statement.AlterAction.Partitions(PartitionAction.Drop drop) -> partitions(drop.names());
      case Statement.AlterAction.Partitions(PartitionAction.Truncate truncate) ->
          partitions(truncate.names());
      default -> {}
    }
  }

  private void parent(TableName child, Constraint constraint) {
    if (constraint instanceof ForeignKey key) {
      String schema = key.parentSchema() == null ? child.schema() : key.parentSchema();
      table(new TableName(schema, key.parentTable()));
    }
  }

  private void partitions(@Nullable List<String> names) {
    if (names != null) {
      names.forEach(name -> part("partition", name));
    }
  }

  private void programDdl(ProgramDdl ddl) {
    switch (ddl) {
      case ProgramDdl.CreateRoutine create -> routine(create.kind(), create.name());
      case ProgramDdl.AlterRoutine alter -> routine(alter.kind(), alter.name());
      case ProgramDdl.DropRoutine drop -> routine(drop.kind(), drop.name());
      case ProgramDdl.CreateTrigger create -> {
        qualified("trigger", create.name());
        String schema = create.name().schema();
        table(schema == null ? create.table() : create.table().qualified(schema));
      }
      case ProgramDdl.DropTrigger drop -> qualified("trigger", drop.name());
      case ProgramDdl.CreateEvent create -> qualified("event", create.name());
      case ProgramDdl.AlterEvent alter -> {
        qualified("event", alter.name());
        if (alter.newName() != null) {
          qualified("event", alter.newName());
        }
      }
      case ProgramDdl.DropEvent drop -> qualified("event", drop.name());
    }
  }

  private void show(Show show) {
    switch (show.kind()) {
      case CREATE_TABLE, CREATE_VIEW, COLUMNS, INDEXES -> table(show.object());
      case CREATE_PROCEDURE -> routine(RoutineKind.PROCEDURE, show.object());
      case CREATE_FUNCTION -> routine(RoutineKind.FUNCTION, show.object());
      case CREATE_TRIGGER -> qualified("trigger", show.object());
      case CREATE_EVENT -> qualified("event", show.object());
      default -> {
        Show.Operand operand = show.kind().operand();
        if (operand == Show.Operand.SCHEMA || operand == Show.Operand.FROM_SCHEMA) {
          database(show.schema());
        }
      }
    }
  }

  private void account(AccountCommand command) {
    switch (command) {
      case AccountCommand.CreateUser create -> {
        create.users().forEach(spec -> user(spec.user()));
        roles(create.defaultRoles());
      }
      case AccountCommand.AlterUser alter -> alter.users().forEach(spec -> user(spec.user()));
      case AccountCommand.DropUser drop -> drop.users().forEach(this::user);
      case AccountCommand.RenameUser rename -> {
        for (AccountCommand.Renaming step : rename.steps()) {
          user(step.from());
          named("account", step.to());
        }
      }
      case AccountCommand.ChangePrivileges change -> {
        change.users().forEach(this::user);
        resource(change.on());
        if (change.all()) {
          objects.add("privilege ALL");
        } else {
          change.privileges().forEach(spec -> objects.add("privilege " + spec.privilege().name()));
        }
      }
      case AccountCommand.RevokeAll revoke -> revoke.users().forEach(this::user);
      case AccountCommand.ChangeRoles change -> {
        change.users().forEach(this::user);
        roles(change.roles());
      }
      case AccountCommand.SetDefaultRole set -> {
        set.users().forEach(this::user);
        roles(set.roles().names());
      }
      case AccountCommand.SetRole set ->
          roles(set.roles() == null ? List.of() : set.roles().names());
      case AccountCommand.ShowGrants show -> user(show.user());
      case AccountCommand.ShowCreateUser show -> user(show.user());
    }
  }

  private void resource(Resource on) {
    TableName name = new TableName(on.schema().isEmpty() ? null : on.schema(), on.name());
    switch (on.level()) {
      case GLOBAL -> objects.add("database *");
      case DATABASE -> database(name.schema());
      case TABLE, COLUMN -> table(name);
      case PROCEDURE -> routine(RoutineKind.PROCEDURE, name);
      case FUNCTION -> routine(RoutineKind.FUNCTION, name);
    }
  }

  private void session(SessionCommand command) {
    switch (command) {
      case SessionCommand.Use use -> database(use.schema());
      case SessionCommand.SetVariables set -> set.assignments().forEach(this::assignment);
      case SessionCommand.ResetPersist reset -> part("variable", reset.name());
      case SessionCommand.LockTables lock -> lock.locks().forEach(each -> table(each.table()));
      case SessionCommand.Flush flush -> tables(flush.tables());
      case SessionCommand.Maintain maintain -> tables(maintain.tables());
      case SessionCommand.Flashback flashback -> tables(flashback.tables());
      case SessionCommand.Checksum checksum -> tables(checksum.tables());
      case SessionCommand.Begin _,
          SessionCommand.Complete _,
          SessionCommand.SetSavepoint _,
          SessionCommand.RollbackToSavepoint _,
          SessionCommand.ReleaseSavepoint _,
          SessionCommand.Xa _,
          SessionCommand.XaRecover _,
          SessionCommand.ResetList _,
          SessionCommand.Kill _,
          SessionCommand.Do _,
          SessionCommand.BuiltInComponent _,
          SessionCommand.UnlockTables _,
          SessionCommand.Diagnostics _,
          SessionCommand.Standby _ -> {}
    }
  }

  private void assignment(Assignment assignment) {
    if (assignment instanceof Assignment.Persist persist) {
      objects.add(Footprint.object("variable", "persist", persist.name()));
    } else if (assignment instanceof Assignment.ToSystemVariable system) {
      String scope = system.scope() == VariableScope.GLOBAL ? "global" : "session";
      objects.add(Footprint.object("variable", scope, system.name()));
    }
  }

  private void tables(List<TableName> names) {
    names.forEach(this::table);
  }

  private void table(TableName name) {
    qualified("table", name);
  }

  private void routine(RoutineKind kind, TableName name) {
    qualified(kind.name().toLowerCase(Locale.ROOT), name);
  }

  private void qualified(String kind, TableName name) {
    objects.add(
        Footprint.object(kind, name.schema() == null ? database : name.schema(), name.name()));
  }

  /** Null means the current database. */
  private void database(@Nullable String name) {
    part("database", name == null ? database : name);
  }

  private void part(String kind, @Nullable String name) {
    if (name != null) {
      objects.add(Footprint.object(kind, name));
    }
  }

  private void user(AccountReference user) {
    named("account", user.resolve(self));
  }

  private void roles(List<AccountName> roles) {
    roles.forEach(role -> named("role", role));
  }

  private void named(String kind, AccountName account) {
    objects.add(kind + " " + AuditedStatement.shortened(account.toString(), MAX_ACCOUNT_LENGTH));
  }
}
