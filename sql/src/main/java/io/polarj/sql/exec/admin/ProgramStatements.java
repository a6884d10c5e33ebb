package io.polarj.sql.exec.admin;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.CatalogObjects;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.TableChange;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.audit.Footprint;
import io.polarj.sql.catalog.SystemSchemas;
import io.polarj.sql.context.Store;
import io.polarj.sql.context.Store.Capability;
import io.polarj.sql.error.ErrorCode;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.exec.SqlEngine;
import io.polarj.sql.expr.builtin.FunctionLibrary;
import io.polarj.sql.expr.vector.VectorFunctions;
import io.polarj.sql.metadata.account.Account;
import io.polarj.sql.metadata.account.AccountCatalog;
import io.polarj.sql.metadata.account.AccountName;
import io.polarj.sql.metadata.account.Grant;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.account.Privileges;
import io.polarj.sql.metadata.account.Resource;
import io.polarj.sql.metadata.program.CreationContext;
import io.polarj.sql.metadata.program.Routine;
import io.polarj.sql.metadata.program.RoutineKind;
import io.polarj.sql.metadata.program.TableTriggers;
import io.polarj.sql.metadata.program.Trigger;
import io.polarj.sql.metadata.variable.CharsetVariables;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.parse.Programs;
import io.polarj.sql.parse.ast.AccountReference;
import io.polarj.sql.parse.ast.ProgramDdl;
import io.polarj.sql.parse.ast.TableName;
import io.polarj.sql.session.Definers;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.result.ResultSink;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/** Creates, alters and drops routines and triggers. Single use. */
public final class ProgramStatements {
  private final SqlEngine engine;
  private final Session session;
  private final Catalog catalog;

  public ProgramStatements(SqlEngine engine, Session session) {
    this.engine = engine;
    this.session = session;
    this.catalog = engine.engine().catalog();
  }

  public void run(ProgramDdl ddl, ResultSink sink) {
    engine.ddl().begin(session);
    switch (ddl) {
      case ProgramDdl.CreateRoutine create -> createRoutine(create);
      case ProgramDdl.AlterRoutine alter ->
          changeRoutine(
              alter.kind(),
              alter.name(),
              false,
              (objects, routine) ->
                  alter.kind().put(objects, routine.alter(alter.characteristics(), now())));
      case ProgramDdl.DropRoutine drop ->
          changeRoutine(drop.kind(), drop.name(), drop.ifExists(), ProgramStatements::dropRoutine);
      case ProgramDdl.CreateTrigger create -> createTrigger(create);
      case ProgramDdl.DropTrigger drop -> dropTrigger(drop);
      case ProgramDdl.CreateEvent create ->
          new EventStatements(engine, session, this).create(create);
      case ProgramDdl.AlterEvent alter -> new EventStatements(engine, session, this).alter(alter);
      case ProgramDdl.DropEvent drop -> new EventStatements(engine, session, this).drop(drop);
    }
    sink.ok(0, 0, "");
  }

  private long now() {
    return session.statementTime().toEpochMilli();
  }

  private TableName qualified(TableName name) {
    return name.qualified(session.currentSchema());
  }

  /** IF EXISTS and IF NOT EXISTS turn an error into a note. */
  void report(boolean tolerated, ErrorCode error, Object... arguments) {
    if (!tolerated) {
      throw error.with(arguments);
    }
    session.warnings().note(error, arguments);
  }

  CreationContext context(String schema, AccountReference written) {
    if (SystemSchemas.is(schema)) {
      AccountName account = session.privileges().account();
      throw SqlError.DBACCESS_DENIED.with(account.user(), account.host(), schema);
    }
    if (!catalog.schemaExists(schema)) {
      throw SqlError.BAD_DB.with(schema);
    }
    AccountName definer = written.resolve(session.privileges().account());
    new Definers(session).noteIfMissing(definer);
    return new CreationContext(
        definer,
        session.variable(Variables.SQL_MODE),
        session.variable(CharsetVariables.CHARACTER_SET_CLIENT),
        session.variable(CharsetVariables.COLLATION_CONNECTION).sqlName(),
        catalog.collation(schema).sqlName(),
        now());
  }

  private void createRoutine(ProgramDdl.CreateRoutine create) {
    TableName name = qualified(create.name());
    RoutineKind kind = create.kind();
    Routine routine =
        new Routine(
            kind,
            name.schema(),
            name.name(),
            create.source(),
            Routine.Characteristics.DEFAULT.overriddenBy(create.characteristics()),
            context(name.schema(), create.definer()),
            now());
    Programs.of(routine); // text that does not parse in its stored form must not reach the catalog
    String upper = name.name().toUpperCase(Locale.ROOT);
    if (kind == RoutineKind.FUNCTION
        && FunctionLibrary.find(upper) != null
        && !VectorFunctions.NAMES.contains(upper)) {
      session.warnings().note(SqlError.NATIVE_FCT_NAME_COLLISION, name.name());
    }
    Privileges creator = session.privileges();
    changeObjects(
        List.of(kind.key(name.schema(), name.name()).lockName()),
        objects -> {
          if (kind.find(objects, name.schema(), name.name()) != null) {
            report(create.ifNotExists(), SqlError.SP_ALREADY_EXISTS, kind, name.name());
            return objects;
          }
          return grantToCreator(kind.put(objects, routine), routine.resource(), creator);
        });
  }

  private static CatalogObjects grantToCreator(
      CatalogObjects objects, Resource routine, Privileges creator) {
    AccountCatalog accounts = new AccountCatalog(objects);
    Account account = accounts.find(creator.account());
    List<Privilege> needed = List.of(Privilege.EXECUTE, Privilege.ALTER_ROUTINE);
    if (account != null
        && !needed.stream().allMatch(privilege -> creator.allows(privilege, routine))) {
      accounts.put(
          account.editGrants(
              grants -> needed.forEach(privilege -> grants.add(new Grant(privilege, routine)))));
    }
    return accounts.objects();
  }

  private static CatalogObjects dropRoutine(CatalogObjects objects, Routine routine) {
    AccountCatalog accounts = new AccountCatalog(routine.kind().remove(objects, routine));
    accounts.revokeAllOn(routine.resource());
    return accounts.objects();
  }

  private void changeRoutine(
      RoutineKind kind,
      TableName written,
      boolean ifExists,
      BiFunction<CatalogObjects, Routine, CatalogObjects> change) {
    TableName name = qualified(written);
    changeObjects(
        List.of(kind.key(name.schema(), name.name()).lockName()),
        objects -> {
          Routine routine = kind.find(objects, name.schema(), name.name());
          if (routine == null) {
            report(ifExists, SqlError.SP_DOES_NOT_EXIST, kind, name);
            return objects;
          }
          new Definers(session).requireChangeable(routine.context().definer());
          return change.apply(objects, routine);
        });
  }

  void changeObjects(UnaryOperator<CatalogObjects> change) {
    changeObjects(List.of(), change);
  }

  private void changeObjects(List<ObjectName> locks, UnaryOperator<CatalogObjects> change) {
    if (session.locks().tablesLocked()) {
      throw SqlError.LOCK_OR_ACTIVE_TRANSACTION.with();
    }
    engine.ddl().changeObjects(session, locks, change);
  }

  private void createTrigger(ProgramDdl.CreateTrigger create) {
    TableName name = qualified(create.name());
    TableName tableName = create.table().qualified(name.schema());
    if (!name.schema().equals(tableName.schema())) {
      throw SqlError.TRG_IN_WRONG_SCHEMA.with();
    }
    if (!session
        .tables()
        .resolve(tableName.schema(), tableName.name())
        .has(Capability.SHARED_CATALOG)) {
      throw SqlError.TRG_ON_TEMP_TABLE.with(tableName.name());
    }
    Trigger trigger =
        new Trigger(
            name.name(), create.point(), create.body(), context(name.schema(), create.definer()));
    changeTriggers(
        name,
        tableName.name(),
        (table, triggers) -> {
          TableDef owner = TableTriggers.owner(catalog, name.schema(), name.name());
          if (owner != null) {
            report(create.ifNotExists() && owner.id() == table.id(), SqlError.TRG_ALREADY_EXISTS);
            return;
          }
          Programs.of(trigger, table); // checks the columns of NEW and OLD
          triggers.add(position(create, TableTriggers.of(table)), trigger);
        });
  }

  private static int position(ProgramDdl.CreateTrigger create, TableTriggers existing) {
    if (create.order() == null) {
      return existing.all().size();
    }
    Trigger other = existing.find(create.order().other());
    if (other == null || other.point() != create.point()) {
      throw SqlError.REFERENCED_TRG_DOES_NOT_EXIST.with(create.order().other());
    }
    return existing.all().indexOf(other) + (create.order().follows() ? 1 : 0);
  }

  private void dropTrigger(ProgramDdl.DropTrigger drop) {
    TableName name = qualified(drop.name());
    TableDef owner = TableTriggers.owner(catalog, name.schema(), name.name());
    if (owner == null) {
      report(drop.ifExists(), SqlError.TRG_DOES_NOT_EXIST);
      return;
    }
    String table = Footprint.object("table", owner.schema(), owner.name());
    session.audit().uses(Footprint.of("DROP TRIGGER", table));
    session.privileges().require(Privilege.TRIGGER, Store.resourceOf(owner));
    changeTriggers(
        name,
        owner.name(),
        (_, triggers) -> {
          if (!triggers.removeIf(trigger -> trigger.name().equalsIgnoreCase(name.name()))) {
            report(drop.ifExists(), SqlError.TRG_DOES_NOT_EXIST);
          }
        });
  }

  /**
   * Locks the table and also the trigger's name, which must be unique among all tables of the
   * schema.
   */
  private void changeTriggers(
      TableName trigger, String tableName, BiConsumer<TableDef, List<Trigger>> edit) {
    String schema = trigger.schema();
    ObjectName name = new ObjectName(schema, tableName);
    session.locks().requireTable(schema, tableName, true);
    session
        .ddl()
        .run(
            List.of(name, TableTriggers.lockName(schema, trigger.name())),
            true,
            () -> {
              TableDef table = catalog.table(schema, tableName);
              if (table == null) {
                throw catalog.objects().hasView(schema, tableName)
                    ? SqlError.WRONG_OBJECT.with(schema, tableName, "BASE TABLE")
                    : SqlError.NO_SUCH_TABLE.with(schema, tableName);
              }
              List<Trigger> triggers = new ArrayList<>(TableTriggers.of(table).all());
              edit.accept(table, triggers);
              engine
                  .engine()
                  .ddl()
                  .alterTables(
                      List.of(
                          new TableChange(name, new TableTriggers(triggers).attachTo(table), null)),
                      TableChange.Verifier.NONE,
                      Math.toIntExact(session.variable(Variables.LOCK_WAIT_TIMEOUT)));
              return 0;
            });
  }
}
