package io.polarj.sql.exec.ddl;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.CatalogEdit;
import io.polarj.engine.api.Engine;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.Reference;
import io.polarj.engine.api.TableChange;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.Constraint;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.catalog.SystemSchemas;
import io.polarj.sql.catalog.SystemTables;
import io.polarj.sql.catalog.TableOptions;
import io.polarj.sql.context.Store;
import io.polarj.sql.context.Store.Capability;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.metadata.program.TableTriggers;
import io.polarj.sql.metadata.statistics.TableHistograms;
import io.polarj.sql.metadata.variable.CharsetVariables;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.parse.ast.AlterMethod;
import io.polarj.sql.parse.ast.PartitionAction;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.parse.ast.Statement.AlterAction;
import io.polarj.sql.parse.ast.Statement.AlterTable;
import io.polarj.sql.parse.ast.Statement.CreateDatabase;
import io.polarj.sql.parse.ast.Statement.CreateIndex;
import io.polarj.sql.parse.ast.Statement.CreateTable;
import io.polarj.sql.parse.ast.Statement.CreateTableLike;
import io.polarj.sql.parse.ast.Statement.Ddl;
import io.polarj.sql.parse.ast.Statement.DropDatabase;
import io.polarj.sql.parse.ast.Statement.DropIndex;
import io.polarj.sql.parse.ast.Statement.DropTable;
import io.polarj.sql.parse.ast.Statement.RenameTable;
import io.polarj.sql.parse.ast.Statement.Truncate;
import io.polarj.sql.parse.ast.TableName;
import io.polarj.sql.session.Session;
import io.polarj.sql.value.geometry.CellGrids;
import io.polarj.sql.value.type.Collations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Runs one DDL statement. Single-use. */
public final class DdlExecutor {
  private final Engine engine;
  private final Session session;
  private final Defaults defaults;
  private final int waitSeconds;

  public DdlExecutor(Engine engine, Session session, Defaults defaults) {
    this.engine = engine;
    this.session = session;
    this.defaults = defaults;
    this.waitSeconds =
        (int) Math.min(Integer.MAX_VALUE, session.variable(Variables.LOCK_WAIT_TIMEOUT));
  }

  /** Returns the affected rows, as MySQL counts them for DDL. */
  public long run(Ddl statement) {
    EngineOption.check(statement, session);
    switch (statement) {
      case CreateDatabase create -> {
        createDatabase(create);
        return 1;
      }
      case Statement.AlterDatabase alter -> {
        alterDatabase(alter);
        return 1;
      }
      case DropDatabase drop -> {
        return dropDatabase(drop);
      }
      case CreateTable create -> createTable(create);
      case CreateTableLike create -> createTableLike(create);
      case DropTable drop -> dropTables(drop);
      case Truncate truncate -> {
        TableDef table = existing(truncate.table());
        Store store = Store.of(table);
        rules(store).requireTruncatable(table);
        session.tables().in(store).truncateTable(table.schema(), table.name(), waitSeconds);
        reportRemoval(table);
      }
      case CreateIndex create ->
          alter(create.table(), List.of(new AlterAction.AddIndex(create.index())), create.method());
      case DropIndex drop ->
          alter(drop.table(), List.of(new AlterAction.DropIndex(drop.index())), drop.method());
      case RenameTable rename -> rename(rename);
      case AlterTable alter -> {
        return alter(alter.table(), alter.actions(), alter.method());
      }
    }
    return 0;
  }

  private String schema(TableName name) {
    String schema = name.schema() != null ? name.schema() : session.currentSchema();
    if (schema == null) {
      throw SqlError.NO_DB.with();
    }
    if (SystemSchemas.is(schema)) {
      throw denied(schema);
    }
    return schema;
  }

  private RuntimeException denied(String schema) {
    String[] user = session.security().user().split("@", 2);
    return SqlError.DBACCESS_DENIED.with(user[0], user.length > 1 ? user[1] : "", schema);
  }

  private TableDef existing(TableName name) {
    String schema = schema(name);
    TableDef table = session.tables().find(schema, name.name());
    if (table == null) {
      throw engine.catalog().objects().hasView(schema, name.name())
          ? SqlError.WRONG_OBJECT.with(schema, name.name(), "BASE TABLE")
          : SqlError.NO_SUCH_TABLE.with(schema, name.name());
    }
    return table;
  }

  private void createDatabase(CreateDatabase create) {
    if (SystemSchemas.is(create.name()) || engine.catalog().schemaExists(create.name())) {
      if (!create.ifNotExists()) {
        throw SqlError.DB_CREATE_EXISTS.with(create.name());
      }
      session.warnings().note(SqlError.DB_CREATE_EXISTS, create.name());
      return;
    }
    engine
        .ddl()
        .createSchema(
            create.name(),
            Collations.of(create.options(), session.variable(CharsetVariables.COLLATION_SERVER)),
            waitSeconds);
  }

  private void alterDatabase(Statement.AlterDatabase alter) {
    String schema = schema(new TableName(alter.name(), ""));
    if (!engine.catalog().schemaExists(schema)) {
      throw SqlError.NO_SUCH_DB.with(schema);
    }
    engine
        .ddl()
        .alterSchema(
            schema,
            Collations.of(alter.options(), engine.catalog().collation(schema)),
            waitSeconds);
    session.database().refreshCollation();
  }

  private long dropDatabase(DropDatabase drop) {
    if (SystemSchemas.is(drop.name())) {
      throw denied(drop.name());
    }
    if (!engine.catalog().schemaExists(drop.name())) {
      if (!drop.ifExists()) {
        throw SqlError.DB_DROP_EXISTS.with(drop.name());
      }
      session.warnings().note(SqlError.DB_DROP_EXISTS, drop.name());
      return 0;
    }
    engine.ddl().blockWriters(List.of(ObjectName.ofSchema(drop.name())), waitSeconds);
    List<TableDef> tables = engine.catalog().tables(drop.name());
    prepareToDrop(tables);
    engine.ddl().dropSchema(drop.name(), waitSeconds);
    RecycleProcedures.reportOutcome(session, drop.name());
    session.database().dropped(drop.name());
    return tables.size();
  }

  /** Whether the table must be created. If it already exists, adds a note and returns false. */
  private boolean absent(Store store, String schema, String table, boolean ifNotExists) {
    if (!engine.catalog().schemaExists(schema)) {
      throw SqlError.BAD_DB.with(schema);
    }
    Catalog catalog = session.tables().in(store).catalog();
    if (catalog.table(schema, table) == null && !catalog.objects().hasView(schema, table)) {
      return true;
    }
    if (!ifNotExists) {
      throw SqlError.TABLE_EXISTS.with(table);
    }
    session.warnings().note(SqlError.TABLE_EXISTS, table);
    return false;
  }

  private void createTable(CreateTable written) {
    String schema = schema(written.name());
    DefinitionPlaceholders.of(written).checkExecution();
    Store store = Store.declared(written.temporary());
    if (!absent(store, schema, written.name().name(), written.ifNotExists())) {
      return;
    }
    CreateTable create = new PrimaryKeyPolicy(session).withGeneratedKey(written);
    if (create.columns().size() > TableDefinition.MAX_COLUMNS) {
      throw SqlError.TOO_MANY_RESULT_COLUMNS.with();
    }
    Collation collation = Collations.of(create.options(), engine.catalog().collation(schema));
    List<ColumnDef> columns =
        ImplicitTimestamps.complete(create.columns(), create.definitions(), session).stream()
            .map(column ->
                StringColumns.resolve(
                    column, create.collated().contains(column.name()), collation, session))
            .map(column -> defaults.checked(column, session))
            .toList();
    TableDef definition =
        TableDefinition.of(
            new CreateTable(
                create.name(),
                create.ifNotExists(),
                false,
                columns,
                create.indexes().stream()
                    .map(index -> SearchIndexes.inSession(index, session))
                    .toList(),
                List.of(),
                TableOptions.withCollation(create.options(), collation),
                create.collated(),
                create.definitions(),
                null,
                null),
            schema,
            session);
    TableDef stored = new StorageOptions(store, session).created(definition);
    create(
        store,
        new PartitionDefinition(stored, session).with(create.partitioning()),
        create.constraints());
  }

  private void create(Store store, TableDef table, List<Constraint> written) {
    new PrimaryKeyPolicy(session).checkCreated(table);
    List<ObjectName> related = new ArrayList<>(NewConstraints.parents(written, table.schema()));
    related.addAll(session.tables().in(store).catalog().relatedTables(ObjectName.of(table)));
    session.tables().in(store).blockWriters(related, waitSeconds);
    List<Constraint> constraints =
        NewConstraints.complete(written, List.of(), table, engine.catalog());
    TableDef definition = table.withConstraints(constraints);
    defaults.checks(definition, session);
    rules(store).validate(definition, constraints);
    StorageOptions.requireArchivable(definition);
    TableDef stamped = TableOptions.createdAt(definition, session.statementTime());
    session
        .binlog()
        .capture()
        .createTable(
            () ->
                new ReplicaEffects(session.tables().in(store).catalog(), session)
                    .ofCreation(definition),
            () -> session.tables().in(store).createTable(stamped, waitSeconds));
    DuplicateIndexes.afterDefining(definition, session);
    SpatialIndexWarnings.afterDefining(definition, session);
  }

  private ConstraintRules rules(Store store) {
    return new ConstraintRules(session.tables().in(store).catalog(), store, session, defaults);
  }

  /**
   * As in MySQL, the copy has no foreign keys or triggers, and its CHECK constraints get generated
   * names.
   */
  private void createTableLike(CreateTableLike create) {
    TableName source = create.like().qualified(session.currentSchema());
    TableDef system = SystemTables.declared(source.schema(), source.name());
    TableDef like =
        system != null
            ? system.withOptions(
                TableOptions.withCollation(
                    Map.of(), TableOptions.collation(system, engine.catalog())))
            : TableHistograms.NONE.attachTo(
                TableTriggers.NONE.attachTo(CellGrids.assigned(existing(create.like()))));
    String schema = schema(create.name());
    Store store = Store.declared(create.temporary());
    if (!absent(store, schema, create.name().name(), create.ifNotExists())) {
      return;
    }
    Map<String, String> options =
        TableOptions.withCollation(like.options(), TableOptions.collation(like, engine.catalog()));
    create(
        store,
        new StorageOptions(store, session)
            .copied(like.withName(schema, create.name().name()).withOptions(options)),
        like.checks().stream().<Constraint>map(check -> check.withName(null)).toList());
  }

  private void dropTables(DropTable drop) {
    List<TableDef> tables = new ArrayList<>();
    List<String> unknown = new ArrayList<>();
    for (TableName name : drop.names()) {
      String schema = schema(name);
      Store store =
          drop.temporary() ? Store.SESSION : session.tables().resolve(schema, name.name());
      TableDef table = session.tables().in(store).catalog().table(schema, name.name());
      if (table == null) {
        unknown.add(schema + "." + name.name());
      } else if (tables.contains(table)) {
        throw SqlError.NONUNIQ_TABLE.with(name.name());
      } else {
        tables.add(table);
      }
    }
    if (!unknown.isEmpty() && !drop.ifExists()) {
      throw SqlError.BAD_TABLE.with(String.join(",", unknown));
    }
    List<TableDef> referable =
        tables.stream().filter(table -> Store.of(table).has(Capability.FOREIGN_KEYS)).toList();
    if (!referable.isEmpty()) {
      prepareToDrop(referable);
    }
    unknown.forEach(name -> session.warnings().note(SqlError.BAD_TABLE, name));
    for (TableDef t : tables) {
      session
          .binlog()
          .capture()
          .dropTable(
              t.schema(),
              t.name(),
              () -> session.tables().in(Store.of(t)).dropTable(t.schema(), t.name(), waitSeconds));
      reportRemoval(t);
    }
  }

  private void reportRemoval(TableDef table) {
    if (Store.of(table).has(Capability.DURABILITY)) {
      RecycleProcedures.reportOutcome(session, ObjectName.of(table));
    }
  }

  /** Refuses to drop referenced tables, and locks the parents that lose a child. */
  private void prepareToDrop(List<TableDef> tables) {
    rules(Store.ENGINE).requireDroppable(tables);
    engine
        .ddl()
        .blockWriters(
            Reference.declaredBy(tables.stream()).stream().map(Reference::parent).toList(),
            waitSeconds);
  }

  private void rename(RenameTable statement) {
    List<ObjectName> related =
        statement.renames().stream()
            .flatMap(step -> Stream.of(step.from(), step.to()))
            .flatMap(name -> engine.catalog().relatedTables(qualified(name)).stream())
            .toList();
    engine.ddl().blockWriters(related, waitSeconds);
    CatalogEdit edit = new CatalogEdit(engine.catalog());
    statement.renames().forEach(step -> edit.rename(qualified(step.from()), qualified(step.to())));
    edit.changes()
        .forEach(
            change -> TableTriggers.requireMovable(change.definition(), change.table().schema()));
    edit.changes()
        .forEach(change ->
            new ConstraintRules(edit, Store.ENGINE, session, defaults)
                .validate(change.definition(), List.of()));
    engine.ddl().alterTables(edit.changes(), TableChange.Verifier.NONE, waitSeconds);
  }

  private ObjectName qualified(TableName name) {
    return new ObjectName(schema(name), name.name());
  }

  private long alter(TableName name, List<AlterAction> actions, AlterMethod method) {
    TableDef table = existing(name);
    new DefinitionPlaceholders(table.name(), actions, table.constraints()).checkExecution();
    switch (PartitionAction.of(actions)) {
      case null -> {}
      case PartitionAction.Repartition _ -> {}
      case PartitionAction.Exchange exchange -> {
        new ExchangeRun(engine, session, table, existing(exchange.other()))
            .run(exchange, waitSeconds);
        return 0;
      }
      case PartitionAction command -> {
        new PartitionCommands(engine, session, table, method, waitSeconds).run(command);
        return 0;
      }
    }
    ObjectName newName = ObjectName.of(table);
    for (AlterAction action : actions) {
      if (action instanceof AlterAction.RenameTo rename) {
        newName = qualified(rename.name());
      }
    }
    return actions.isEmpty() && method.equals(AlterMethod.DEFAULT)
        ? 0
        : new AlterTableRun(session, defaults, table, newName).run(actions, method, waitSeconds);
  }
}
