package io.polarj.sql.exec.admin;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.catalog.CharsetListing;
import io.polarj.sql.catalog.ReportedStatistics;
import io.polarj.sql.catalog.StorageEngines;
import io.polarj.sql.catalog.SystemSchemas;
import io.polarj.sql.catalog.system.CatalogSelection;
import io.polarj.sql.catalog.system.StoredViews;
import io.polarj.sql.catalog.text.CreateStatements;
import io.polarj.sql.catalog.text.NameQuoting;
import io.polarj.sql.catalog.text.TableDescription;
import io.polarj.sql.context.Store;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.exec.SqlEngine;
import io.polarj.sql.expr.Temporals;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.program.RoutineKind;
import io.polarj.sql.metadata.variable.VariableScope;
import io.polarj.sql.metadata.view.ViewDefinition;
import io.polarj.sql.parse.ast.Show;
import io.polarj.sql.session.ProcessInfo;
import io.polarj.sql.session.ReportedVariables;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.result.ResultSink;
import io.polarj.sql.value.temporal.TimestampDefaults;
import io.polarj.sql.value.type.ResultColumn;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.stream.Stream;

/** SHOW and DESCRIBE. */
public final class ShowStatement {
  private final Show show;
  private final Session session;
  private final SqlEngine engine;
  private final Catalog catalog;
  private final Allocation memory;
  private final Object[] parameters;

  public ShowStatement(Show show, Session session, SqlEngine engine, Object[] parameters) {
    this.parameters = parameters;
    this.show = show;
    this.session = session;
    this.engine = engine;
    this.catalog = engine.engine().catalog();
    this.memory = session.memory().allocate();
  }

  /**
   * Checks the WHERE clause of a statement that is being prepared, and returns the result's
   * columns. As in MySQL, the kinds that take no such clause announce none.
   */
  public static List<ResultColumn> describe(Show show, Session session, SqlEngine engine) {
    if (!show.kind().filtered()) {
      return List.of();
    }
    ShowTable table = ShowHeaders.of(show, () -> listed(schemaName(show, session)));
    if (show.like() != null) {
      table.filteredBy(show.like());
    } else if (show.where() != null) {
      ShowFilter.condition(show, table, engine, session);
    }
    return table.columns();
  }

  public void run(ResultSink sink) {
    try (memory) {
      ShowTable table = table();
      table.rows().removeIf(ShowFilter.of(show, table, engine, session, parameters).negate());
      table.send(sink);
      session.counters().foundRows(table.rows().size());
    }
  }

  private ShowTable header() {
    return ShowHeaders.of(show, this::schemaClause).countedIn(memory);
  }

  private ShowTable table() {
    return switch (show.kind()) {
      case DATABASES -> databases();
      case TABLES -> tables();
      case TABLE_STATUS -> tableStatus();
      case OPEN_TABLES -> header();
      case CREATE_DATABASE -> createDatabase(false);
      case CREATE_DATABASE_IF_NOT_EXISTS -> createDatabase(true);
      case CREATE_TABLE -> view() == null ? createTable() : createView();
      case CREATE_VIEW -> createView();
      case COLUMNS -> columns(show.full());
      case INDEXES -> indexes();
      case TRIGGERS -> programs().triggers(visibleTables(), header());
      case CREATE_TRIGGER -> programs().createTrigger(show.object());
      case EVENTS ->
          programs().events(show.object().qualified(session.currentSchema()).schema(), header());
      case CREATE_EVENT -> programs().createEvent(show.object());
      case PROCEDURE_STATUS -> programs().status(RoutineKind.PROCEDURE, header());
      case CREATE_PROCEDURE -> programs().createRoutine(RoutineKind.PROCEDURE, show.object());
      case FUNCTION_STATUS -> programs().status(RoutineKind.FUNCTION, header());
      case CREATE_FUNCTION -> programs().createRoutine(RoutineKind.FUNCTION, show.object());
      case GLOBAL_VARIABLES -> variables(true);
      case VARIABLES -> variables(false);
      case GLOBAL_STATUS -> StatusVariables.table(session, engine, true, header());
      case STATUS -> StatusVariables.table(session, engine, false, header());
      case PROCESSLIST -> processes(show.full());
      case ENGINE_INNODB_STATUS -> InnodbStatus.table(session);
      case ENGINE_DETAILS -> new ShowTable().text("Type", "Name", "Status");
      case ENGINES -> engines();
      case COLLATION -> collations();
      case CHARACTER_SET -> characterSets();

      case REPLICA_STATUS -> ShowReplicaStatus.table(engine, false);
      case SLAVE_STATUS -> ShowReplicaStatus.table(engine, true);

      case REPLICAS -> ShowReplicas.table(session, false);
      case SLAVE_HOSTS -> ShowReplicas.table(session, true);
      case PLUGINS -> plugins();
      case PRIVILEGES -> ShowPrivileges.table();
      case PROFILES -> new ShowTable().number("Query_ID").text("Duration", "Query");
    };
  }

  private ShowTable createDatabase(boolean ifNotExists) {
    String schema = schemaClause();
    return new ShowTable()
        .text("Database")
        .longText("Create Database")
        .row(schema, new CreateStatements(catalog, session).createDatabase(schema, ifNotExists));
  }

  private ShowTable createTable() {
    TableDef table = NamedTables.describe(show.object(), session);
    return new ShowTable()
        .text("Table")
        .longText("Create Table")
        .row(
            table.name(),
            CreateStatements.shown(catalog, session).createTable(table, nextAutoIncrement(table)));
  }

  private ViewDefinition view() {
    return engine.views().find(show.object(), session);
  }

  private TableDef tableOrView() {
    ViewDefinition view = view();
    return view == null
        ? NamedTables.describe(show.object(), session)
        : engine.views().asTable(view, engine.views().query(view, session));
  }

  private ShowTable createView() {
    ViewDefinition view = view();
    if (view == null) {
      TableDef table = NamedTables.describe(show.object(), session);
      throw SqlError.WRONG_OBJECT.with(table.schema(), table.name(), "VIEW");
    }
    // SHOW CREATE TABLE also leads here, under a weaker rule.
    session.privileges().require(Privilege.SELECT, view.resource());
    session.privileges().require(Privilege.SHOW_VIEW, view.resource());
    return new ShowTable()
        .text("View")
        .longText("Create View")
        .text("character_set_client", "collation_connection")
        .row(
            view.name(),
            NameQuoting.of(session).requote(StoredViews.shownStatement(view, session)),
            view.clientCharset(),
            view.collation());
  }

  private ShowTable databases() {
    TreeSet<String> names = new TreeSet<>(catalog.schemas());
    names.addAll(SystemSchemas.names());
    ShowTable table = header();
    names.stream().filter(session.privileges()::seesDatabaseName).forEach(table::row);
    return table;
  }

  private String schemaClause() {
    String schema = schemaName(show, session);
    if (!session.services().schemaExists(schema)) {
      throw SqlError.BAD_DB.with(schema);
    }
    return listed(schema);
  }

  private static String schemaName(Show show, Session session) {
    String schema = show.schema() != null ? show.schema() : session.currentSchema();
    if (schema == null) {
      throw SqlError.NO_DB.with();
    }
    return schema;
  }

  private static String listed(String schema) {
    return SystemSchemas.is(schema) ? schema.toLowerCase(Locale.ROOT) : schema;
  }

  /** The tables and views whose names the LIKE or WHERE clause can accept. */
  private CatalogSelection selection() {
    String schema = schemaClause();
    String nameColumn =
        switch (show.kind()) {
          case TABLES -> "Tables_in_" + schema;
          case TRIGGERS -> "Table";
          default -> "Name";
        };
    CatalogSelection selection = new CatalogSelection(catalog).inSchema(schema);
    ShowFilter.conditionsOn(nameColumn, show, session, parameters).forEach(selection::named);
    return selection;
  }

  private List<TableDef> visibleTables() {
    return selection().tables().stream()
        .filter(table -> session.privileges().sees(Store.resourceOf(table)))
        .toList();
  }

  private ShowTable tables() {
    ShowTable table = header();
    tableRows().forEach(row -> table.row(Arrays.copyOf(row, table.columns().size())));
    return inNameOrder(table);
  }

  /** The selected rows of information_schema.TABLES from TABLE_NAME on. */
  private Stream<Object[]> tableRows() {
    return engine
        .informationSchema()
        .tableStatus(session, selection())
        .map(row -> Arrays.copyOfRange(row, 2, row.length));
  }

  private static ShowTable inNameOrder(ShowTable table) {
    table.rows().sort(Comparator.comparing(row -> (String) row[0]));
    return table;
  }

  /**
   * Returns 1 if the table has no AUTO_INCREMENT column. A replica reports the value that was
   * reserved when it opened the table.
   */
  private long nextAutoIncrement(TableDef definition) {
    if (definition.columns().stream().noneMatch(ColumnDef::autoIncrement)) {
      return 1;
    }
    return session.tables().open(definition).peekAutoIncrement();
  }

  private ShowTable tableStatus() {
    ShowTable table = header();
    tableRows()
        .forEach(row -> {
          row[1] = row[0]; // The name takes the place of TABLE_TYPE.
          table.row(Stream.of(row).skip(1).map(this::inSessionZone).toArray());
        });
    return inNameOrder(table);
  }

  private Object inSessionZone(Object value) {
    return value instanceof LocalDateTime utc ? Temporals.local(utc, session.timeZone()) : value;
  }

  private ReportedStatistics statistics(TableDef table) {
    return new ReportedStatistics(session.services().engine().statistics(), table);
  }

  private ShowTable columns(boolean full) {
    TableDef definition = tableOrView();
    ShowTable table = header();
    for (Object[] row :
        TableDescription.columns(
            TimestampDefaults.inZone(definition, session.timeZone()), full, session.privileges())) {
      if (session.privileges().sees(Store.resourceOf(definition).withColumn((String) row[0]))) {
        table.row(row);
      }
    }
    return table;
  }

  private ShowTable indexes() {
    TableDef definition = tableOrView();
    ShowTable table = header();
    for (Object[] row : TableDescription.indexes(definition, statistics(definition))) {
      table.row(row);
    }
    return table;
  }

  private ShowTable variables(boolean global) {
    ShowTable table = header();
    ReportedVariables.show(session, global ? VariableScope.GLOBAL : VariableScope.SESSION)
        .forEach(table::row);
    return table;
  }

  private ShowTable processes(boolean full) {
    ShowTable table =
        new ShowTable()
            .countedIn(memory)
            .number("Id")
            .text("User", "Host", "db", "Command")
            .number("Time")
            .text("State")
            .longText("Info");
    for (ProcessInfo process : session.services().sessions().processes()) {
      if (!session.privileges().seesSessionsOf(process.user())) {
        continue;
      }
      String info = process.statement();
      if (!full && info != null && info.length() > 100) {
        info = info.substring(0, 100);
      }
      table.row(
          process.id(),
          process.user(),
          process.host(),
          process.schema(),
          process.command(),
          process.seconds(),
          process.state(),
          info);
    }
    return table;
  }

  private ShowTable engines() {
    ShowTable table =
        new ShowTable().text("Engine", "Support", "Comment", "Transactions", "XA", "Savepoints");
    StorageEngines.rows(session).forEach(table::row);
    return table;
  }

  private ShowTable collations() {
    ShowTable table = header();
    CharsetListing.collations().forEach(table::row);
    return table;
  }

  private ShowTable characterSets() {
    ShowTable table = header();
    CharsetListing.characterSets().forEach(row -> table.row(row[0], row[2], row[1], row[3]));
    return table;
  }

  private ShowTable plugins() {
    ShowTable table = new ShowTable().text("Name", "Status", "Type", "Library", "License");
    engine
        .informationSchema()
        .rows("PLUGINS", session)
        .forEach(row -> table.row(row[0], row[2], row[3], row[5], row[9]));
    return table;
  }

  private ShowPrograms programs() {
    return new ShowPrograms(session, catalog);
  }
}
