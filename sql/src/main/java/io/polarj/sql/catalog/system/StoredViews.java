package io.polarj.sql.catalog.system;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.Binder;
import io.polarj.sql.bind.ViewQuery;
import io.polarj.sql.bind.validate.BindInputs;
import io.polarj.sql.bind.validate.TableLookup;
import io.polarj.sql.bind.validate.ViewExpansion;
import io.polarj.sql.catalog.ResultDefinitions;
import io.polarj.sql.catalog.text.QueryText;
import io.polarj.sql.context.Store.Capability;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.lex.Identifiers;
import io.polarj.sql.metadata.account.AccountName;
import io.polarj.sql.metadata.account.Privileges;
import io.polarj.sql.metadata.program.ProgramOperator;
import io.polarj.sql.metadata.variable.SqlMode;
import io.polarj.sql.metadata.view.ViewDefinition;
import io.polarj.sql.parse.MySqlParser;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.parse.ast.TableName;
import io.polarj.sql.session.Session;
import io.polarj.sql.value.type.ResultColumn;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Describes the users' views for SHOW and information_schema. Thread-safe. */
public final class StoredViews {
  private final Catalog catalog;
  private final Binder binder;
  private final TableLookup tables;

  StoredViews(Catalog catalog, TableLookup tables) {
    this.catalog = catalog;
    this.tables = tables;
    this.binder = new Binder(new Unrestricted(tables));
  }

  /** A view can be described without privileges on its tables, and without its definer. */
  private record Unrestricted(TableLookup tables) implements TableLookup {
    @Override
    public boolean schemaExists(String schema) {
      return tables.schemaExists(schema);
    }

    @Override
    public TableDef table(String schema, String name) {
      return tables.table(schema, name);
    }

    @Override
    public ViewDefinition view(String schema, String name) {
      return tables.view(schema, name);
    }

    @Override
    public ProgramOperator.FunctionCall function(String schema, String name) {
      return tables.function(schema, name);
    }

    @Override
    public boolean virtual(String schema) {
      return tables.virtual(schema);
    }

    @Override
    public Privileges privileges(BindInputs session) {
      return Privileges.SYSTEM;
    }

    @Override
    public List<Privileges> timeChoosers(BindInputs session, boolean hasClause) {
      return List.of();
    }

    @Override
    public Privileges privilegesOf(AccountName definer, BindInputs session) {
      return Privileges.SYSTEM;
    }
  }

  /** The view with this name, or null if there is none or a temporary table hides it. */
  public ViewDefinition find(TableName written, Session session) {
    TableName name = written.qualified(session.currentSchema());
    return !session.tables().resolve(name.schema(), name.name()).has(Capability.SHARED_CATALOG)
        ? null
        : ViewDefinition.TYPE.find(catalog.objects(), name.schema(), name.name());
  }

  /** The view's query, or empty if it no longer fits its tables. */
  public Optional<ViewQuery> tryBind(ViewDefinition view, Session session) {
    return tryBind(view, session, binder);
  }

  private static Optional<ViewQuery> tryBind(ViewDefinition view, Session session, Binder binder) {
    try {
      return Optional.of(binder.bindView(ViewExpansion.parse(view), BindInputs.of(session)));
    } catch (SqlException invalid) {
      session.checkInterrupted();
      return Optional.empty();
    }
  }

  /** Whether the view's query binds with the tables of another lookup. */
  boolean isValid(ViewDefinition view, Session session, TableLookup lookup) {
    return tryBind(view, session, new Binder(new Unrestricted(lookup))).isPresent();
  }

  public ViewQuery query(ViewDefinition view, Session session) {
    return tryBind(view, session)
        .orElseThrow(() -> SqlError.VIEW_INVALID.with(view.schema(), view.name()));
  }

  /** Checks the privileges that a query needs on the view and on everything below it. */
  public void requireReadable(ViewDefinition view, Session session) {
    Statement.Query read =
        (Statement.Query)
            MySqlParser.parse(
                "TABLE " + Identifiers.quote(view.schema()) + "." + Identifiers.quote(view.name()));
    new Binder(tables).bindView(read.node(), BindInputs.of(session));
  }

  /** The view's columns in the form of a table. */
  public TableDef asTable(ViewDefinition view, ViewQuery query) {
    List<ColumnDef> columns = new ArrayList<>();
    for (ResultColumn result : query.columns()) {
      ColumnDef column = new ResultDefinitions(catalog::table).definition(result);
      columns.add(
          new ColumnDef(
              view.columns().isEmpty() ? column.name() : view.columns().get(columns.size()),
              column.type(),
              column.nullable(),
              column.defaultSql(),
              false,
              column.onUpdateNow(),
              column.comment()));
    }
    return new TableDef(0, 0, view.schema(), view.name(), columns, List.of(), Map.of());
  }

  /** The valid views of a selection as tables. */
  Stream<TableDef> asTables(Session session, CatalogSelection selection) {
    return selection.views().stream()
        .flatMap(view -> tryBind(view, session).map(query -> asTable(view, query)).stream());
  }

  /** The text of SHOW CREATE VIEW. */
  public static String createStatement(ViewDefinition view, String currentSchema) {
    return "CREATE ALGORITHM="
        + view.algorithm()
        + " DEFINER="
        + view.definer().toSql()
        + " SQL SECURITY "
        + view.security()
        + definition(view, currentSchema);
  }

  /** For SHOW, which omits MySQL's own clauses under the sql_mode ANSI. */
  public static String shownStatement(ViewDefinition view, Session session) {
    return session.sqlMode(SqlMode.ANSI)
        ? "CREATE" + definition(view, session.currentSchema())
        : createStatement(view, session.currentSchema());
  }

  private static String definition(ViewDefinition view, String currentSchema) {
    boolean local = view.schema().equals(currentSchema);
    return " VIEW "
        + (local ? "" : Identifiers.quote(view.schema()) + ".")
        + Identifiers.quote(view.name())
        + QueryText.nameList(view.columns())
        + " AS "
        + (local ? view.localQuery() : view.query())
        + (view.checkOption() == ViewDefinition.CheckOption.NONE
            ? ""
            : " WITH " + view.checkOption() + " CHECK OPTION");
  }

  /** information_schema.VIEWS. */
  VirtualTable table() {
    return VirtualTable.named("VIEWS")
        .selectedRows(
            (session, selection) -> selection.views().stream().map(view -> row(view, session)));
  }

  private Object[] row(ViewDefinition view, Session session) {
    boolean updatable =
        tryBind(view, session).filter(query -> query.updatable(view.algorithm())).isPresent();
    return new Object[] {
      "def",
      view.schema(),
      view.name(),
      view.query(),
      view.checkOption().name(),
      updatable ? "YES" : "NO",
      view.definer().toString(),
      view.security().name(),
      view.clientCharset(),
      view.collation()
    };
  }
}
