package io.polarj.sql.dispatch;

import static io.polarj.sql.metadata.account.Privilege.ALTER;
import static io.polarj.sql.metadata.account.Privilege.CREATE;
import static io.polarj.sql.metadata.account.Privilege.CREATE_ROLE;
import static io.polarj.sql.metadata.account.Privilege.CREATE_TEMPORARY_TABLES;
import static io.polarj.sql.metadata.account.Privilege.CREATE_USER;
import static io.polarj.sql.metadata.account.Privilege.DROP;
import static io.polarj.sql.metadata.account.Privilege.DROP_ROLE;
import static io.polarj.sql.metadata.account.Privilege.FLUSH_TABLES;
import static io.polarj.sql.metadata.account.Privilege.GRANT_OPTION;
import static io.polarj.sql.metadata.account.Privilege.INDEX;
import static io.polarj.sql.metadata.account.Privilege.INSERT;
import static io.polarj.sql.metadata.account.Privilege.LOCK_TABLES;
import static io.polarj.sql.metadata.account.Privilege.PROCESS;
import static io.polarj.sql.metadata.account.Privilege.REFERENCES;
import static io.polarj.sql.metadata.account.Privilege.RELOAD;
import static io.polarj.sql.metadata.account.Privilege.REPLICATION_CLIENT;
import static io.polarj.sql.metadata.account.Privilege.REPLICATION_SLAVE;
import static io.polarj.sql.metadata.account.Privilege.ROLE_ADMIN;
import static io.polarj.sql.metadata.account.Privilege.SELECT;
import static io.polarj.sql.metadata.account.Privilege.SUPER;
import static io.polarj.sql.metadata.account.Privilege.SYSTEM_VARIABLES_ADMIN;
import static io.polarj.sql.metadata.account.Privilege.XA_RECOVER_ADMIN;

import io.polarj.engine.schema.Constraint;
import io.polarj.engine.schema.ForeignKey;
import io.polarj.sql.context.Store;
import io.polarj.sql.context.Store.Capability;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.exec.admin.RuleProcedures;
import io.polarj.sql.exec.ddl.RecycleProcedures;
import io.polarj.sql.metadata.account.AccountName;
import io.polarj.sql.metadata.account.Grant;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.account.Privileges;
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
import io.polarj.sql.parse.ast.ViewCommand;
import io.polarj.sql.session.Definers;
import io.polarj.sql.session.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The privilege rule of every statement kind. The switches have no default branch, so a new kind
 * does not compile without a rule. The binder checks the tables and columns of queries, DML and
 * expressions. Single use.
 */
final class Authorizer {
  private final Session session;
  private final Privileges privileges;

  Authorizer(Session session) {
    this.session = session;
    this.privileges = session.privileges();
  }

  void check(Statement statement) {
    if (privileges.unrestricted()) {
      return;
    }
    if (!setsOwnPassword(statement)) {
      session.security().requireCurrentPassword();
    }
    switch (statement) {
      case Statement.Query _, Statement.Dml _, Statement.Explain _ -> {} // checked by the binder
      case NamedCommand _ -> {} // the prepared statement is checked when it runs
      case LoadData load when load.local() -> {} // the binder checks the table
      case LoadData _ -> privileges.requireGlobal(Privilege.FILE);
      case Statement.Ddl ddl -> ddl(ddl);
      case SessionCommand command -> sessionCommand(command);
      case AccountCommand command -> account(command);
      case BinlogCommand command -> binlog(command);
      case ReplicaCommand _ -> privileges.requireGlobal(SUPER, Privilege.REPLICATION_SLAVE_ADMIN);
      case ProgramDdl ddl -> programDdl(ddl);
      case ProgramCommand.Call call when RuleProcedures.Procedure.named(call.name()).isPresent() ->
          privileges.requireGlobal(SUPER, SYSTEM_VARIABLES_ADMIN);
      // These check the privileges on the original of an entry.
      case ProgramCommand.Call call
          when RecycleProcedures.Procedure.named(call.name(), session).isPresent() -> {}
      case ProgramCommand.Call call ->
          privileges.require(Privilege.EXECUTE, routine(RoutineKind.PROCEDURE, call.name()));
      case ProgramCommand.Signal _, ProgramCommand.GetDiagnostics _ -> {}
      case Show show -> show(show);
      case ViewCommand.Define define when define.mode() == ViewCommand.Mode.CREATE ->
          require(define.name(), Privilege.CREATE_VIEW);
      case ViewCommand.Define define -> require(define.name(), Privilege.CREATE_VIEW, DROP);
      case ViewCommand.Drop drop -> drop.names().forEach(name -> require(name, DROP));
    }
  }

  private Resource table(TableName written) {
    TableName name = written.qualified(session.currentSchema());
    return Resource.table(name.schema(), name.name());
  }

  /** For the statements in which a temporary table hides the permanent one. */
  private Resource tableOrTemporary(TableName written) {
    Resource table = table(written);
    return store(written).resource(table.schema(), table.name());
  }

  private Store store(TableName written) {
    TableName name = written.qualified(session.currentSchema());
    return session.tables().resolve(name.schema(), name.name());
  }

  /** Null means the current database. */
  private Resource database(String schema) {
    return Resource.database(table(new TableName(schema, "")).schema());
  }

  private void require(TableName table, Privilege... all) {
    for (Privilege privilege : all) {
      privileges.require(privilege, table(table));
    }
  }

  private void ddl(Statement.Ddl ddl) {
    switch (ddl) {
      case Statement.CreateDatabase create -> privileges.require(CREATE, database(create.name()));
      case Statement.AlterDatabase alter -> privileges.require(ALTER, database(alter.name()));
      case Statement.DropDatabase drop -> privileges.require(DROP, database(drop.name()));
      case Statement.CreateTable create -> createTable(create);
      case Statement.CreateTableLike create -> {
        if (create.temporary()) {
          privileges.require(CREATE_TEMPORARY_TABLES, database(create.name().schema()));
        } else {
          require(create.name(), CREATE);
        }
        privileges.require(SELECT, tableOrTemporary(create.like()));
      }
      case Statement.DropTable drop when drop.temporary() -> {} // the session owns these tables
      case Statement.DropTable drop ->
          drop.names().forEach(name -> privileges.require(DROP, tableOrTemporary(name)));
      case Statement.Truncate truncate ->
          privileges.require(DROP, tableOrTemporary(truncate.table()));
      case Statement.CreateIndex create ->
          privileges.require(INDEX, tableOrTemporary(create.table()));
      case Statement.DropIndex drop -> privileges.require(INDEX, tableOrTemporary(drop.table()));
      case Statement.RenameTable rename ->
          rename.renames().forEach(step -> rename(step.from(), step.to()));
      case Statement.AlterTable alter when !store(alter.table()).has(Capability.SHARED_CATALOG) ->
          alter.actions().forEach(this::alterTemporary);
      case Statement.AlterTable alter -> alterTable(alter);
    }
  }

  private void createTable(Statement.CreateTable create) {
    if (create.temporary()) {
      privileges.require(CREATE_TEMPORARY_TABLES, database(create.name().schema()));
      return;
    }
    require(create.name(), CREATE);
    if (create.rows() != null) {
      require(create.name(), INSERT);
    }
    create.constraints().forEach(constraint -> references(create.name(), constraint));
  }

  private void alterTemporary(Statement.AlterAction action) {
    if (action instanceof Statement.AlterAction.RenameTo rename) {
      privileges.require(CREATE_TEMPORARY_TABLES, database(rename.name().schema()));
    }
  }

  private void alterTable(Statement.AlterTable alter) {
    require(alter.table(), ALTER);
    switch (PartitionAction.of(alter.actions())) {
      case PartitionAction.Drop _, PartitionAction.Truncate _ -> require(alter.table(), DROP);
      case PartitionAction.Exchange exchange ->
          List.of(alter.table(), exchange.other())
              .forEach(name -> require(name, ALTER, INSERT, CREATE, DROP));
      case PartitionAction.Repartition _,
          PartitionAction.Add _,
          PartitionAction.RebuildLeaves _,
          PartitionAction.Coalesce _,
          PartitionAction.Reorganize _ -> {}
      case null -> {}
    }
    List<TableName> names = new ArrayList<>(List.of(alter.table()));
    for (Statement.AlterAction action : alter.actions()) {
      if (action instanceof Statement.AlterAction.RenameTo rename) {
        rename(alter.table(), rename.name());
        names.add(rename.name());
      }
    }
    for (Statement.AlterAction action : alter.actions()) {
      if (action instanceof Statement.AlterAction.AddConstraint add) {
        names.forEach(name -> references(name, add.constraint()));
      }
    }
  }

  private void rename(TableName from, TableName to) {
    require(from, ALTER, DROP);
    require(to, CREATE, INSERT);
  }

  private void references(TableName child, Constraint constraint) {
    if (constraint instanceof ForeignKey key) {
      require(
          new TableName(
              key.parentSchema() == null ? child.schema() : key.parentSchema(), key.parentTable()),
          REFERENCES);
    }
  }

  private Resource routine(RoutineKind kind, TableName name) {
    return kind.resource(table(name).schema(), name.name());
  }

  private void programDdl(ProgramDdl ddl) {
    switch (ddl) {
      case ProgramDdl.CreateRoutine create -> {
        privileges.require(Privilege.CREATE_ROUTINE, database(create.name().schema()));
        new Definers(session).requireAssignable(create.definer().resolve(privileges.account()));
      }
      case ProgramDdl.AlterRoutine alter ->
          privileges.require(Privilege.ALTER_ROUTINE, routine(alter.kind(), alter.name()));
      case ProgramDdl.DropRoutine drop ->
          privileges.require(Privilege.ALTER_ROUTINE, routine(drop.kind(), drop.name()));
      case ProgramDdl.CreateTrigger create -> {
        privileges.require(
            Privilege.TRIGGER, table(create.table().qualified(table(create.name()).schema())));
        new Definers(session).requireAssignable(create.definer().resolve(privileges.account()));
      }
      case ProgramDdl.CreateEvent create -> event(create.name(), create.definer());
      case ProgramDdl.AlterEvent alter -> {
        event(alter.name(), alter.definer());
        event(Objects.requireNonNullElse(alter.newName(), alter.name()), alter.definer());
      }
      case ProgramDdl.DropEvent drop -> event(drop.name(), AccountReference.CURRENT_USER);
      case ProgramDdl.DropTrigger _ -> {} // checked once the trigger's table is known
    }
  }

  private void event(TableName name, AccountReference definer) {
    privileges.require(Privilege.EVENT, database(name.schema()));
    new Definers(session).requireAssignable(definer.resolve(privileges.account()));
  }

  private void sessionCommand(SessionCommand command) {
    switch (command) {
      case SessionCommand.Begin _,
          SessionCommand.Complete _,
          SessionCommand.SetSavepoint _,
          SessionCommand.RollbackToSavepoint _,
          SessionCommand.ReleaseSavepoint _,
          SessionCommand.Xa _,
          SessionCommand.Do _,
          SessionCommand.BuiltInComponent _,
          SessionCommand.UnlockTables _,
          SessionCommand.Diagnostics _ -> {}
      // The session's parts check these two, because they are also protocol commands.
      case SessionCommand.Use _, SessionCommand.Kill _ -> {}
      case SessionCommand.XaRecover _ -> privileges.requireGlobal(XA_RECOVER_ADMIN);
      case SessionCommand.SetVariables set -> set.assignments().forEach(this::assignment);
      case SessionCommand.ResetList list -> list.resets().forEach(this::check);
      case SessionCommand.ResetPersist _ -> privileges.requireGlobal(SUPER, SYSTEM_VARIABLES_ADMIN);
      case SessionCommand.LockTables lock -> lock.locks().forEach(each -> lock(each.table()));
      case SessionCommand.Flush flush -> {
        flush.options().stream().sorted().forEach(this::flush);
        if (flush.withReadLock()) {
          flush.tables().forEach(this::lock);
        }
      }
      case SessionCommand.Maintain maintain
          when maintain.operation() == SessionCommand.Maintenance.CHECK ->
          maintain.tables().forEach(name -> privileges.requireVisible(tableOrTemporary(name)));
      case SessionCommand.Maintain maintain ->
          maintain.tables().forEach(name -> maintain(tableOrTemporary(name)));
      case SessionCommand.Flashback flashback ->
          flashback
              .tables()
              .forEach(name -> require(name, SELECT, INSERT, Privilege.UPDATE, Privilege.DELETE));
      case SessionCommand.Checksum checksum ->
          checksum.tables().forEach(name -> privileges.require(SELECT, tableOrTemporary(name)));
      case SessionCommand.Standby _ -> {
        privileges.requireGlobal(REPLICATION_SLAVE);
        privileges.requireGlobal(SUPER);
      }
    }
  }

  private void flush(SessionCommand.FlushOption option) {
    switch (option) {
      case PRIVILEGES -> privileges.requireGlobal(RELOAD, Privilege.FLUSH_PRIVILEGES);
      case USER_RESOURCES -> privileges.requireGlobal(RELOAD, Privilege.FLUSH_USER_RESOURCES);
      case LOGS, BINARY_LOGS -> privileges.requireGlobal(RELOAD);
      // Release 0.2 accepts FLUSH_TABLES for every option.
      case STATUS -> privileges.requireGlobal(RELOAD, Privilege.FLUSH_STATUS, FLUSH_TABLES);
      case OPTIMIZER_COSTS ->
          privileges.requireGlobal(RELOAD, Privilege.FLUSH_OPTIMIZER_COSTS, FLUSH_TABLES);
      case TABLES, HOSTS, ENGINE_LOGS, ERROR_LOGS, GENERAL_LOGS, RELAY_LOGS, SLOW_LOGS ->
          privileges.requireGlobal(RELOAD, FLUSH_TABLES);
    }
  }

  private void binlog(BinlogCommand command) {
    switch (command) {
      case BinlogCommand.ShowStatus _, BinlogCommand.ShowFiles _ ->
          privileges.requireGlobal(SUPER, REPLICATION_CLIENT);
      case BinlogCommand.ShowEvents _ -> privileges.requireGlobal(REPLICATION_SLAVE);
      case BinlogCommand.Reset _ -> privileges.requireGlobal(RELOAD);
      case BinlogCommand.PurgeTo _, BinlogCommand.PurgeBefore _ ->
          privileges.requireGlobal(SUPER, Privilege.BINLOG_ADMIN);
    }
  }

  private void maintain(Resource table) {
    privileges.requireOnPart(List.of(SELECT), table);
    privileges.requireOnPart(List.of(INSERT), table);
  }

  private void assignment(Assignment assignment) {
    boolean global =
        switch (assignment) {
          case Assignment.Persist _ -> true;
          case Assignment.ToSystemVariable system -> system.scope() == VariableScope.GLOBAL;
          case Assignment.ToUserVariable _, Assignment.Names _, Assignment.ClientCharset _ -> false;
        };
    if (global) {
      privileges.requireGlobal(SUPER, SYSTEM_VARIABLES_ADMIN);
    }
  }

  private void lock(TableName table) {
    if (store(table).has(Capability.LOCKS)) {
      privileges.require(LOCK_TABLES, database(table.schema()));
      require(table, SELECT);
    }
  }

  private void show(Show show) {
    Runnable rule =
        switch (show.kind()) {
          case TABLES, TABLE_STATUS, CREATE_DATABASE, CREATE_DATABASE_IF_NOT_EXISTS, TRIGGERS ->
              () -> privileges.requireVisible(database(show.schema()));
          case EVENTS, CREATE_EVENT ->
              () -> privileges.require(Privilege.EVENT, database(show.schema()));
          case COLUMNS, INDEXES -> () -> privileges.requireVisible(tableOrTemporary(show.object()));
          case CREATE_TABLE -> () -> requireAnyOnWholeTable(tableOrTemporary(show.object()));
          case CREATE_VIEW -> () -> require(show.object(), SELECT, Privilege.SHOW_VIEW);
          case REPLICAS, SLAVE_HOSTS -> () -> privileges.requireGlobal(REPLICATION_SLAVE);
          case ENGINE_INNODB_STATUS, ENGINE_DETAILS -> () -> privileges.requireGlobal(PROCESS);
          case REPLICA_STATUS, SLAVE_STATUS ->
              () -> privileges.requireGlobal(SUPER, REPLICATION_CLIENT);
          // These list only the rows that the account may see.
          case DATABASES,
              OPEN_TABLES,
              PROCESSLIST,
              CREATE_PROCEDURE,
              CREATE_FUNCTION,
              CREATE_TRIGGER,
              PROCEDURE_STATUS,
              FUNCTION_STATUS ->
              () -> {};
          case GLOBAL_VARIABLES,
              GLOBAL_STATUS,
              VARIABLES,
              STATUS,
              ENGINES,
              COLLATION,
              CHARACTER_SET,
              PLUGINS,
              PRIVILEGES,
              PROFILES ->
              () -> {};
        };
    rule.run();
  }

  private void requireAnyOnWholeTable(Resource table) {
    if (Privilege.all(Resource.Level.TABLE).stream()
        .noneMatch(privilege -> privileges.allows(privilege, table))) {
      throw SqlError.TABLEACCESS_DENIED.with("SHOW", privileges.account().quoted(), table.name());
    }
  }

  private void account(AccountCommand command) {
    switch (command) {
      case AccountCommand.CreateUser create when create.role() ->
          privileges.requireGlobal(CREATE_USER, CREATE_ROLE);
      case AccountCommand.CreateUser create -> {
        privileges.requireGlobal(CREATE_USER);
        administer(create.defaultRoles());
      }
      case AccountCommand.DropUser drop when drop.role() ->
          privileges.requireGlobal(CREATE_USER, DROP_ROLE);
      // An account may change its own password and default roles.
      case AccountCommand.AlterUser alter
          when alter.options().equals(AccountCommand.LoginOptions.NONE)
              && alter.users().stream()
                  .allMatch(spec ->
                      isSelf(spec.user())
                          && spec.identification() != AccountCommand.Identification.VERIFIERS) -> {}
      case AccountCommand.SetDefaultRole set when set.users().stream().allMatch(this::isSelf) -> {}
      case AccountCommand.DropUser _,
          AccountCommand.AlterUser _,
          AccountCommand.RenameUser _,
          AccountCommand.RevokeAll _,
          AccountCommand.SetDefaultRole _ ->
          privileges.requireGlobal(CREATE_USER);
      case AccountCommand.ChangePrivileges change -> {
        change.grants(session.currentSchema()).forEach(privileges::requireGrantable);
        privileges.requireGrantable(
            new Grant(GRANT_OPTION, change.resource(session.currentSchema())));
      }
      case AccountCommand.ChangeRoles change -> administer(change.roles());
      case AccountCommand.SetRole _ -> {} // selects among the roles that the account has
      case AccountCommand.ShowGrants show -> inspect(show.user(), Resource.table("mysql", "user"));
      case AccountCommand.ShowCreateUser show -> inspect(show.user(), Resource.database("mysql"));
    }
  }

  private boolean setsOwnPassword(Statement statement) {
    return statement instanceof AccountCommand.AlterUser alter
        && alter.users().stream()
            .allMatch(spec -> isSelf(spec.user()) && spec.credentials() != null);
  }

  private boolean isSelf(AccountReference user) {
    return user.resolve(privileges.account()).equals(privileges.account());
  }

  private void administer(List<AccountName> roles) {
    if (!privileges.administeredRoles().containsAll(roles)) {
      privileges.requireGlobal(ROLE_ADMIN, SUPER);
    }
  }

  private void inspect(AccountReference user, Resource reported) {
    if (!isSelf(user) && !privileges.allows(SELECT, Resource.table("mysql", "user"))) {
      throw privileges.denied(SELECT, reported);
    }
  }
}
