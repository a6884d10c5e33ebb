package io.polarj.sql.exec;

import io.polarj.engine.api.BinEntry;
import io.polarj.engine.api.CatalogObjects;
import io.polarj.engine.api.Engine;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.TableStore;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.Binder;
import io.polarj.sql.bind.BoundQuery;
import io.polarj.sql.bind.validate.BindInputs;
import io.polarj.sql.catalog.CatalogTables;
import io.polarj.sql.catalog.system.StoredViews;
import io.polarj.sql.context.Store;
import io.polarj.sql.error.EngineErrors;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.exec.ddl.DdlExecutor;
import io.polarj.sql.exec.ddl.RecycleProcedures;
import io.polarj.sql.metadata.account.LateGrants;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.parse.ast.TableName;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.result.ResultSink;
import io.polarj.sql.session.variable.HintedVariables;
import io.polarj.sql.value.type.ParameterType;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Runs DDL in a session: commits the open transaction, checks that the node accepts writes, and
 * takes the metadata locks. {@link DdlExecutor} validates and applies table changes. Thread-safe.
 */
public final class DdlRunner {
  private final Engine engine;
  private final ServerInfo server;
  private final CatalogTables catalogTables;
  private final Binder binder;
  private final PlanProvider plans;
  private final PlanRunner runner;

  DdlRunner(
      Engine engine,
      ServerInfo server,
      CatalogTables catalogTables,
      Binder binder,
      PlanProvider plans,
      PlanRunner runner) {
    this.engine = engine;
    this.server = server;
    this.catalogTables = catalogTables;
    this.binder = binder;
    this.plans = plans;
    this.runner = runner;
  }

  /** Commits the open transaction and checks that the session may change the catalog. */
  public void begin(Session session) {
    session.transactions().commit();
    if (session.writes().readOnlyEndpoint()) {
      throw EngineErrors.readOnly(null, server.primaryAddress());
    }
    if (session.variable(Variables.TRANSACTION_READ_ONLY)) {
      throw SqlError.CANT_EXECUTE_IN_READ_ONLY_TRANSACTION.with();
    }
    session.writes().requireAllowed();
  }

  /**
   * Runs DDL on catalog objects as one atomic change, with exclusive metadata locks on {@code
   * names}.
   */
  public void changeObjects(
      Session session, List<ObjectName> names, UnaryOperator<CatalogObjects> change) {
    begin(session);
    int waitSeconds = Math.toIntExact(session.variable(Variables.LOCK_WAIT_TIMEOUT));
    session
        .ddl()
        .run(
            names,
            true,
            () -> {
              engine
                  .ddl()
                  .changeObjects(
                      objects -> {
                        CatalogObjects changed = change.apply(objects);
                        changed
                            .differences(objects)
                            .forEach(key -> session.schemas().requireWritable(key.schema()));
                        return LateGrants.recordedIn(changed, engine.catalog());
                      },
                      waitSeconds);
              return 0;
            });
  }

  /** The values that rows get which do not name the column. */
  public Supplier<Object> defaultValues(ColumnDef column, Session session) {
    return new ColumnDefaults(binder).values(column, session);
  }

  void run(Session session, Statement.Ddl ddl, Parameters parameters, ResultSink sink) {
    if (ddl instanceof Statement.AlterDatabase alter) {
      session
          .schemas()
          .requireWritable(
              new TableName(alter.name(), "").qualified(session.currentSchema()).schema());
    }
    if (!DdlTarget.onlyTemporary(ddl, session)) {
      begin(session);
    } else if (!ddl.temporary()) {
      session.transactions().commit();
    }
    long temporaryVersion = session.temporaryTables().version();
    if (ddl instanceof Statement.CreateTable create && create.rows() != null) {
      try (HintedVariables _ = HintedVariables.apply(session, create.rows().hints().settings())) {
        createFromQuery(session, create, parameters, sink);
      }
    } else {
      runLocked(session, ddl, sink);
    }
    if (session.temporaryTables().version() != temporaryVersion) {
      session.tracker().stateChanged();
    }
  }

  private void runLocked(Session session, Statement.Ddl ddl, ResultSink sink) {
    try {
      sink.ok(DdlTarget.runLocked(ddl, session, () -> ddlExecutor(session).run(ddl)), 0, "");
    } catch (EngineException e) {
      throw EngineErrors.translated(e, DdlTarget.name(ddl), server.primaryAddress());
    }
  }

  /** Runs a procedure of dbms_recycle. The sink gets only a result set. */
  public void call(
      Session session,
      RecycleProcedures.Procedure procedure,
      List<String> arguments,
      StoredViews views,
      ResultSink sink) {
    if (procedure != RecycleProcedures.Procedure.SHOW_TABLES) {
      if (session.locks().tablesLocked()) {
        throw SqlError.LOCK_OR_ACTIVE_TRANSACTION.with();
      }
      begin(session);
    }
    new RecycleProcedures(session, new ColumnDefaults(binder), views)
        .call(procedure, arguments, sink);
  }

  private DdlExecutor ddlExecutor(Session session) {
    return new DdlExecutor(engine, session, new ColumnDefaults(binder));
  }

  /** Creates the table, then inserts its rows. If the insert fails, the table is dropped. */
  private void createFromQuery(
      Session session, Statement.CreateTable create, Parameters parameters, ResultSink sink) {
    String named = create.name().schema();
    String schema = named != null ? named : session.currentSchema();
    Statement.Query query = new Statement.Query(create.rows().query(), List.of());
    List<ParameterType> types = List.of(parameters.types());
    BoundQuery bound =
        (BoundQuery)
            plans.bind(query, session, types.stream().map(ParameterType::forColumn).toList());
    TableFromQuery table =
        new TableFromQuery(
            create,
            bound.columns(),
            (database, name) -> catalogTables.resolve(BindInputs.of(session), database, name));
    TableStore store = session.tables().in(Store.declared(create.temporary()));
    boolean exists =
        schema != null
            && (store.catalog().table(schema, create.name().name()) != null
                || store.catalog().objects().hasView(schema, create.name().name()));
    try {
      DdlTarget.runLocked(create, session, () -> ddlExecutor(session).run(table.definition()));
    } catch (EngineException e) {
      throw EngineErrors.translated(e, create.name().name(), server.primaryAddress());
    }
    if (exists) {
      sink.ok(0, 0, "");
      return;
    }
    Statement rows = new Statement.Dml(table.insert(schema), create.rows().hints());
    TableDef created = store.catalog().table(schema, create.name().name());
    Binder filling = new Binder(catalogTables.filling(created));
    Runnable commit = create.temporary() ? () -> {} : session.transactions()::commit;
    try {
      runner.run(
          session,
          parameters.values(),
          sink,
          (_, _) ->
              plans.create(
                  session,
                  rows,
                  () -> filling.bind(rows, BindInputs.of(session), types),
                  parameters.values()));
      commit.run();
    } catch (RuntimeException e) {
      commit.run();
      String name = create.name().name();
      session.binlog().capture().dropTable(schema, name, () -> store.dropTable(schema, name, 1));
      if (!create.temporary()) {
        purgeIfRecycled(created);
      }
      throw e;
    }
  }

  /** A failed statement's table has no rows to restore, but its file can be large. */
  private void purgeIfRecycled(TableDef table) {
    BinEntry.all(engine.catalog()).stream()
        .filter(entry -> entry.tableIds().contains(table.id()))
        .forEach(entry -> engine.ddl().recycleBin().purge(List.of(entry), 1));
  }
}
