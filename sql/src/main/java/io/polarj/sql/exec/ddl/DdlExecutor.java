package io.polarj.sql.exec.ddl;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.TableRename;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.ast.CheckConstraint;
import io.polarj.sql.ast.Statement;
import io.polarj.sql.ast.Statement.AlterAction;
import io.polarj.sql.ast.Statement.AlterTable;
import io.polarj.sql.ast.Statement.CreateDatabase;
import io.polarj.sql.ast.Statement.CreateIndex;
import io.polarj.sql.ast.Statement.CreateTable;
import io.polarj.sql.ast.Statement.CreateTableLike;
import io.polarj.sql.ast.Statement.Ddl;
import io.polarj.sql.ast.Statement.DropDatabase;
import io.polarj.sql.ast.Statement.DropIndex;
import io.polarj.sql.ast.Statement.DropTable;
import io.polarj.sql.ast.Statement.ForeignKey;
import io.polarj.sql.ast.Statement.IndexSpec;
import io.polarj.sql.ast.Statement.RenameTable;
import io.polarj.sql.ast.Statement.Truncate;
import io.polarj.sql.ast.TableName;
import io.polarj.sql.catalog.SystemSchemas;
import io.polarj.sql.catalog.TableOptions;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.session.SessionContext;
import io.polarj.sql.type.Collations;
import io.polarj.sql.variable.CharsetVariables;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Runs one DDL statement. One use, one thread; the session's transaction has been committed. */
public final class DdlExecutor {
  private final Engine engine;
  private final SessionContext session;
  private final Defaults defaults;
  private final int waitSeconds;

  public DdlExecutor(Engine engine, SessionContext session, Defaults defaults) {
    this.engine = engine;
    this.session = session;
    this.defaults = defaults;
    this.waitSeconds =
        (int)
            Math.min(
                Integer.MAX_VALUE,
                ((Number) session.systemVariable("lock_wait_timeout")).longValue());
  }

  /** Returns the affected rows, as MySQL counts them for DDL. */
  public long run(Ddl statement) {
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
        engine.truncateTable(table.schema(), table.name(), waitSeconds);
      }
      case CreateIndex create -> addIndex(existing(create.table()), create.index());
      case DropIndex drop -> dropIndex(existing(drop.table()), drop.index());
      case RenameTable rename -> rename(rename);
      case AlterTable alter -> alter(alter);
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
    String[] user = session.user().split("@", 2);
    return SqlError.DBACCESS_DENIED.with(user[0], user.length > 1 ? user[1] : "", schema);
  }

  private TableDef existing(TableName name) {
    String schema = schema(name);
    TableDef table = engine.catalog().table(schema, name.name());
    if (table == null) {
      throw SqlError.NO_SUCH_TABLE.with(schema, name.name());
    }
    return table;
  }

  private void createDatabase(CreateDatabase create) {
    if (SystemSchemas.is(create.name()) || engine.catalog().schemaExists(create.name())) {
      if (!create.ifNotExists()) {
        throw SqlError.DB_CREATE_EXISTS.with(create.name());
      }
      session.note(SqlError.DB_CREATE_EXISTS, create.name());
      return;
    }
    engine.createSchema(
        create.name(),
        Collations.of(create.options(), session.variable(CharsetVariables.COLLATION_SERVER)),
        waitSeconds);
  }

  private void alterDatabase(Statement.AlterDatabase alter) {
    String schema = schema(new TableName(alter.name(), ""));
    if (!engine.catalog().schemaExists(schema)) {
      throw SqlError.NO_SUCH_DB.with(schema);
    }
    if (!alter.options().getOrDefault("ENCRYPTION", "N").equalsIgnoreCase("N")) {
      throw SqlError.NOT_SUPPORTED_YET.with("encrypted databases");
    }
    engine.alterSchema(
        schema, Collations.of(alter.options(), engine.catalog().collation(schema)), waitSeconds);
    session.refreshDatabaseCollation();
  }

  private long dropDatabase(DropDatabase drop) {
    if (SystemSchemas.is(drop.name())) {
      throw denied(drop.name());
    }
    if (!engine.catalog().schemaExists(drop.name())) {
      if (!drop.ifExists()) {
        throw SqlError.DB_DROP_EXISTS.with(drop.name());
      }
      session.note(SqlError.DB_DROP_EXISTS, drop.name());
      return 0;
    }
    int tables = engine.catalog().tables(drop.name()).size();
    engine.dropSchema(drop.name(), waitSeconds);
    session.schemaDropped(drop.name());
    return tables;
  }

  /** Whether the table is to be created; false after a note that it is there already. */
  private boolean absent(String schema, String table, boolean ifNotExists) {
    if (!engine.catalog().schemaExists(schema)) {
      throw SqlError.BAD_DB.with(schema);
    }
    if (engine.catalog().table(schema, table) == null) {
      return true;
    }
    if (!ifNotExists) {
      throw SqlError.TABLE_EXISTS.with(table);
    }
    session.note(SqlError.TABLE_EXISTS, table);
    return false;
  }

  private void createTable(CreateTable create) {
    if (create.temporary()) {
      throw SqlError.NOT_SUPPORTED_YET.with("CREATE TEMPORARY TABLE");
    }
    String schema = schema(create.name());
    if (!absent(schema, create.name().name(), create.ifNotExists())) {
      return;
    }
    Collation collation = Collations.of(create.options(), engine.catalog().collation(schema));
    List<ColumnDef> columns =
        create.columns().stream()
            .map(column ->
                StringColumns.resolve(
                    column, create.collated().contains(column.name()), collation, session))
            .map(column -> defaults.checked(column, session))
            .toList();
    List<IndexSpec> indexes = new ArrayList<>(create.indexes());
    for (ForeignKey key : create.foreignKeys()) {
      requireUnchecked(key);
      if (indexes.stream().noneMatch(index -> leads(index, key))) {
        indexes.add(new IndexSpec(key.name(), false, false, key.columns()));
      }
    }
    TableDef definition =
        TableDefinition.of(
            new CreateTable(
                create.name(),
                create.ifNotExists(),
                false,
                columns,
                indexes,
                List.of(),
                TableOptions.withCollation(create.options(), collation),
                create.collated(),
                null),
            schema);
    defaults.checks(definition, session);
    engine.createTable(definition, waitSeconds);
  }

  /** Whether the foreign key's columns are the first of the index. */
  private static boolean leads(IndexSpec index, ForeignKey key) {
    int count = key.columns().size();
    return index.parts().size() >= count
        && IntStream.range(0, count)
            .allMatch(
                i -> index.parts().get(i).column().equalsIgnoreCase(key.columns().get(i).column()));
  }

  /** Foreign keys are not enforced; whoever does not want them to be may define them. */
  private void requireUnchecked(ForeignKey key) {
    if (!Long.valueOf(0).equals(session.systemVariable("foreign_key_checks"))) {
      throw SqlError.NOT_SUPPORTED_YET.with(
          "FOREIGN KEY; after SET foreign_key_checks = 0 its definition is accepted, but not"
              + " enforced");
    }
    session.warn(
        SqlError.UNKNOWN,
        "the foreign key to " + key.references().name() + " is not enforced: it is only an index");
  }

  private void createTableLike(CreateTableLike create) {
    TableDef like = existing(create.like());
    String schema = schema(create.name());
    if (!absent(schema, create.name().name(), create.ifNotExists())) {
      return;
    }
    List<IndexDef> indexes = new ArrayList<>();
    for (IndexDef i : like.indexes()) {
      indexes.add(new IndexDef(0, i.name(), i.primary(), i.unique(), i.columns(), i.options()));
    }
    engine.createTable(
        new TableDef(
            0, 0, schema, create.name().name(), like.columns(), indexes, optionsLike(like, create)),
        waitSeconds);
  }

  /** The names of constraints are made anew. */
  private Map<String, String> optionsLike(TableDef like, CreateTableLike create) {
    Map<String, String> options =
        TableOptions.withCollation(like.options(), TableOptions.collation(like, engine.catalog()));
    List<CheckConstraint> checks = CheckConstraint.of(like);
    checks.forEach(check -> options.remove(CheckConstraint.find(options, check.name())));
    checks.forEach(
        check -> new CheckConstraint(null, check.condition()).addTo(options, create.name().name()));
    return options;
  }

  private void dropTables(DropTable drop) {
    List<TableDef> tables = new ArrayList<>();
    List<String> unknown = new ArrayList<>();
    for (TableName name : drop.names()) {
      String schema = schema(name);
      TableDef table = drop.temporary() ? null : engine.catalog().table(schema, name.name());
      if (table == null) {
        unknown.add(schema + "." + name.name());
      } else {
        tables.add(table);
      }
    }
    if (!unknown.isEmpty() && !drop.ifExists()) {
      throw SqlError.BAD_TABLE.with(String.join(",", unknown));
    }
    unknown.forEach(name -> session.note(SqlError.BAD_TABLE, name));
    tables.forEach(t -> engine.dropTable(t.schema(), t.name(), waitSeconds));
  }

  private void addIndex(TableDef table, IndexSpec spec) {
    IndexDef index = TableDefinition.index(spec, table.columns(), table.indexes());
    engine.createIndex(table.schema(), table.name(), index, waitSeconds);
  }

  private void dropIndex(TableDef table, String name) {
    boolean found =
        table.indexes().stream()
            .anyMatch(i -> !i.columns().isEmpty() && i.name().equalsIgnoreCase(name));
    if (!found) {
      throw SqlError.CANT_DROP_FIELD_OR_KEY.with(name);
    }
    if (table.primary().name().equalsIgnoreCase(name)) {
      reshape(table, List.of(new AlterAction.DropIndex(name)));
      return;
    }
    TableDefinition.checkAutoIncrementWithout(table, name);
    engine.dropIndex(table.schema(), table.name(), name, waitSeconds);
  }

  private void rename(RenameTable statement) {
    engine.renameTables(
        statement.renames().stream()
            .map(step -> new TableRename(qualified(step.from()), qualified(step.to())))
            .toList(),
        waitSeconds);
  }

  private ObjectName qualified(TableName name) {
    return new ObjectName(schema(name), name.name());
  }

  private void rename(TableDef from, TableName to) {
    String schema = schema(to);
    absent(schema, to.name(), false);
    engine.renameTable(from.schema(), from.name(), schema, to.name(), waitSeconds);
  }

  private void alter(AlterTable alter) {
    TableDef table = existing(alter.table());
    List<AlterAction> rest = alter.actions();
    if (alter.actions().stream().anyMatch(action -> reshapes(action, table))) {
      reshape(table, alter.actions().stream().filter(a -> !separate(a, table)).toList());
      rest = alter.actions().stream().filter(a -> separate(a, table)).toList();
    }
    alter(table, rest);
  }

  /** Whether it can only be done by writing the table anew. */
  private static boolean reshapes(AlterAction action, TableDef table) {
    return switch (action) {
      case AlterAction.Reshape reshape -> true;
      case AlterAction.AddIndex add -> add.index().primary();
      case AlterAction.DropIndex drop ->
          drop.name().equalsIgnoreCase("PRIMARY") && !table.primary().columns().isEmpty();
      case AlterAction.Options options -> !isAutoIncrement(options);
      case AlterAction.DropConstraint drop -> isCheck(drop, table);
      default -> false;
    };
  }

  private static boolean isCheck(AlterAction.DropConstraint drop, TableDef table) {
    return CheckConstraint.find(table.options(), drop.name()) != null;
  }

  private static boolean separate(AlterAction action, TableDef table) {
    return action instanceof AlterAction.RenameTo
        || action instanceof AlterAction.AddForeignKey
        || isAutoIncrement(action)
        || (action instanceof AlterAction.DropConstraint drop && !isCheck(drop, table));
  }

  private static boolean isAutoIncrement(AlterAction action) {
    return action instanceof AlterAction.Options options
        && options.options().containsKey("AUTO_INCREMENT");
  }

  private void reshape(TableDef table, List<AlterAction> actions) {
    TableAlteration alteration =
        new TableAlteration(
            table,
            TableAlteration.defaultCollation(
                actions, TableOptions.collation(table, engine.catalog())),
            session,
            defaults);
    actions.forEach(alteration::apply);
    TableDef definition = alteration.definition();
    engine.rebuildTable(
        table.schema(), table.name(), definition, alteration.conversion(definition), waitSeconds);
  }

  private void alter(TableDef given, List<AlterAction> actions) {
    TableDef table = given;
    for (AlterAction action : actions) {
      switch (action) {
        case AlterAction.AddIndex add -> addIndex(current(table), add.index());
        case AlterAction.DropIndex drop -> dropIndex(current(table), drop.name());
        case AlterAction.RenameTo rename -> {
          rename(current(table), rename.name());
          table = engine.catalog().table(schema(rename.name()), rename.name().name());
        }
        case AlterAction.Options options when isAutoIncrement(options) ->
            raiseAutoIncrement(current(table), options.options().get("AUTO_INCREMENT"));
        case AlterAction.AddForeignKey add -> {
          requireUnchecked(add.key());
          TableDef now = current(table);
          boolean indexed =
              now.indexes().stream()
                  .map(index -> TableDefinition.spec(index, now))
                  .anyMatch(index -> leads(index, add.key()));
          if (!indexed) {
            addIndex(now, new IndexSpec(add.key().name(), false, false, add.key().columns()));
          }
        }
        case AlterAction.DropConstraint drop ->
            throw SqlError.CANT_DROP_FIELD_OR_KEY.with(drop.name());
        case AlterAction.Options options -> {
          // Of the other options none means anything here.
        }
        case AlterAction.Reshape reshape ->
            throw new IllegalArgumentException("reshaping is done before: " + reshape);
      }
    }
  }

  /** The counter is never lowered; MySQL lowers it to what the rows allow. */
  private void raiseAutoIncrement(TableDef table, String text) {
    long next;
    try {
      next = Long.parseLong(text);
    } catch (NumberFormatException e) {
      throw new SqlException(
          SqlError.PARSE, SqlError.PARSE.with("AUTO_INCREMENT = " + text).getMessage(), e);
    }
    if (table.columns().stream().anyMatch(ColumnDef::autoIncrement) && next > 1) {
      Transaction transaction = session.transaction();
      engine
          .openTableToWrite(transaction, table.schema(), table.name())
          .observeAutoIncrement(next - 1);
      session.implicitCommit();
    }
  }

  private TableDef current(TableDef table) {
    TableDef now = engine.catalog().table(table.schema(), table.name());
    if (now == null) {
      throw SqlError.NO_SUCH_TABLE.with(table.schema(), table.name());
    }
    return now;
  }
}
