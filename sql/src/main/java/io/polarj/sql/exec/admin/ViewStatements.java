package io.polarj.sql.exec.admin;

import io.polarj.engine.api.CatalogObjects;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.schema.TableDef;
import io.polarj.platform.FormatLevel;
import io.polarj.sql.bind.ViewQuery;
import io.polarj.sql.bind.validate.Updatability;
import io.polarj.sql.bind.validate.ViewExpansion;
import io.polarj.sql.catalog.SystemSchemas;
import io.polarj.sql.catalog.text.QueryText;
import io.polarj.sql.context.Store;
import io.polarj.sql.context.Store.Capability;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.exec.SqlEngine;
import io.polarj.sql.metadata.account.AccountName;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.account.Resource;
import io.polarj.sql.metadata.variable.CharsetVariables;
import io.polarj.sql.metadata.view.ViewDefinition;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.parse.ast.TableName;
import io.polarj.sql.parse.ast.Trees;
import io.polarj.sql.parse.ast.ViewCommand;
import io.polarj.sql.session.Definers;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.binlog.ChangeCapture;
import io.polarj.sql.session.result.ResultSink;
import io.polarj.sql.value.type.ResultColumn;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Creates, alters, renames and drops views. Each statement is one atomic change of the catalog. */
public final class ViewStatements {
  private static final int MAX_NAME_LENGTH = 64;

  private final SqlEngine engine;
  private final Session session;

  public ViewStatements(SqlEngine engine, Session session) {
    this.engine = engine;
    this.session = session;
  }

  public void run(ViewCommand command, ResultSink sink) {
    session.transactions().commit();
    switch (command) {
      case ViewCommand.Define define -> define(define);
      case ViewCommand.Drop drop -> change(drop.names(), objects -> drop(drop, objects));
    }
    sink.ok(0, 0, "");
  }

  private void change(List<TableName> names, UnaryOperator<CatalogObjects> change) {
    if (session.locks().tablesLocked()) {
      throw SqlError.LOCK_OR_ACTIVE_TRANSACTION.with();
    }
    engine
        .ddl()
        .changeObjects(
            session,
            names.stream()
                .map(this::qualified)
                .map(name -> new ObjectName(name.schema(), name.name()))
                .toList(),
            change);
  }

  private TableName qualified(TableName written) {
    TableName name = written.qualified(session.currentSchema());
    if (name.name().length() > MAX_NAME_LENGTH) {
      throw SqlError.TOO_LONG_IDENT.with(name.name());
    }
    if (SystemSchemas.is(name.schema())) {
      throw session.privileges().denied(Privilege.CREATE_VIEW, Resource.database(name.schema()));
    }
    return name;
  }

  private boolean isTable(TableName name) {
    return engine.engine().catalog().table(name.schema(), name.name()) != null;
  }

  private void define(ViewCommand.Define define) {
    TableName name = qualified(define.name());
    if (Trees.tables(define.query()).stream().anyMatch(table -> table.modifiers().hinted())) {
      session
          .warnings()
          .warn(SqlError.NOT_SUPPORTED_YET, "optimizer hints and STRAIGHT_JOIN in a view");
    }
    if (Trees.tables(define.query()).stream().anyMatch(table -> table.modifiers().asOf() != null)) {
      engine.engine().requireFormat(FormatLevel.V0_4, "A view with AS OF");
    }
    ViewQuery query = engine.bindView(define.query(), session);
    if (query.searchesWithoutIndex()) {
      engine.engine().requireFormat(FormatLevel.V0_5, "A view with MATCH without an index");
    }
    for (TableDef table : query.tables()) {
      if (!Store.of(table).has(Capability.SHARED_CATALOG)) {
        throw SqlError.VIEW_SELECT_TMPTABLE.with(table.name());
      }
    }
    checkColumns(define.columns(), query.columns());
    ViewDefinition view = definition(define, name, query);
    if (view.checkOption() != ViewDefinition.CheckOption.NONE
        && !query.updatable(view.algorithm())) {
      throw SqlError.VIEW_NONUPD_CHECK.with(name.schema(), name.name());
    }
    session
        .binlog()
        .capture()
        .describe(new ChangeCapture.ViewExtensions(query.validator().extensions().used()));
    // A text that cannot be read back must not be stored.
    engine.bindView(ViewExpansion.parse(view), session);
    boolean readsItself =
        query.validator().views().used().stream()
            .anyMatch(used -> used.resource().equals(view.resource()));
    change(
        List.of(name),
        objects -> {
          boolean exists = objects.hasView(name.schema(), name.name());
          if (define.mode() == ViewCommand.Mode.CREATE && (exists || isTable(name))) {
            throw SqlError.TABLE_EXISTS.with(name.name());
          }
          if (isTable(name)) {
            throw SqlError.WRONG_OBJECT.with(name.schema(), name.name(), "VIEW");
          }
          if (readsItself || (define.mode() == ViewCommand.Mode.ALTER && !exists)) {
            throw SqlError.NO_SUCH_TABLE.with(name.schema(), name.name());
          }
          return ViewDefinition.TYPE.put(objects, name.schema(), name.name(), view);
        });
    new Definers(session).noteIfMissing(view.definer());
  }

  /** ALTER VIEW keeps the algorithm, definer and security that it does not mention. */
  private ViewDefinition definition(ViewCommand.Define define, TableName name, ViewQuery query) {
    ViewDefinition old =
        define.mode() == ViewCommand.Mode.ALTER ? engine.views().find(name, session) : null;
    AccountName definer = old == null ? session.privileges().account() : old.definer();
    if (define.definer() != null) {
      definer = define.definer().resolve(session.privileges().account());
    }
    new Definers(session).requireAssignable(definer);
    ViewDefinition.Algorithm algorithm =
        Objects.requireNonNullElse(
            define.algorithm(), old == null ? ViewDefinition.Algorithm.UNDEFINED : old.algorithm());
    if (algorithm == ViewDefinition.Algorithm.MERGE
        && !new Updatability(query.validator()).mergeable(query.node())) {
      session.warnings().warn(SqlError.WARN_VIEW_MERGE);
      algorithm = ViewDefinition.Algorithm.UNDEFINED;
    }
    return new ViewDefinition(
        name.schema(),
        name.name(),
        QueryText.of(query, null),
        QueryText.of(query, name.schema()),
        define.columns(),
        algorithm,
        definer,
        Objects.requireNonNullElse(
            define.security(), old == null ? ViewDefinition.Security.DEFINER : old.security()),
        define.checkOption(),
        session.variable(CharsetVariables.CHARACTER_SET_CLIENT).sqlName(),
        session.variable(CharsetVariables.COLLATION_CONNECTION).sqlName());
  }

  private static void checkColumns(List<String> listed, List<ResultColumn> selected) {
    if (!listed.isEmpty() && listed.size() != selected.size()) {
      throw SqlError.VIEW_WRONG_LIST.with();
    }
    Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    for (int i = 0; i < selected.size(); i++) {
      String name =
          listed.isEmpty() ? QueryText.columnName(selected.get(i).name(), i) : listed.get(i);
      if (!names.add(name)) {
        throw SqlError.DUP_FIELDNAME.with(name);
      }
    }
  }

  private CatalogObjects drop(ViewCommand.Drop drop, CatalogObjects objects) {
    CatalogObjects remaining = objects;
    List<String> unknown = new ArrayList<>();
    for (TableName written : drop.names()) {
      TableName name = qualified(written);
      if (isTable(name)) {
        throw SqlError.WRONG_OBJECT.with(name.schema(), name.name(), "VIEW");
      }
      ViewDefinition view = ViewDefinition.TYPE.find(objects, name.schema(), name.name());
      if (view == null) {
        unknown.add(name.toString());
      } else {
        new Definers(session).requireChangeable(view.definer());
      }
      remaining = ViewDefinition.TYPE.remove(remaining, name.schema(), name.name());
    }
    if (!unknown.isEmpty() && !drop.ifExists()) {
      throw SqlError.BAD_TABLE.with(String.join(",", unknown));
    }
    unknown.forEach(name -> session.warnings().note(SqlError.BAD_TABLE, name));
    return remaining;
  }

  public boolean renamesViews(Statement.RenameTable rename) {
    return rename.renames().stream()
        .anyMatch(step -> engine.views().find(step.from(), session) != null);
  }

  public void rename(Statement.RenameTable rename, ResultSink sink) {
    change(
        rename.renames().stream().flatMap(step -> Stream.of(step.from(), step.to())).toList(),
        objects -> {
          CatalogObjects renamed = objects;
          for (Statement.Rename step : rename.renames()) {
            renamed = renameView(qualified(step.from()), qualified(step.to()), renamed);
          }
          return renamed;
        });
    sink.ok(0, 0, "");
  }

  private CatalogObjects renameView(TableName from, TableName to, CatalogObjects objects) {
    ViewDefinition view = ViewDefinition.TYPE.find(objects, from.schema(), from.name());
    if (view == null) {
      throw isTable(from)
          ? SqlError.NOT_SUPPORTED_YET.with("renaming tables and views in one statement")
          : SqlError.NO_SUCH_TABLE.with(from.schema(), from.name());
    }
    if (!from.schema().equals(to.schema())) {
      throw SqlError.FORBID_SCHEMA_CHANGE.with(from.schema(), to.schema());
    }
    if (isTable(to) || objects.hasView(to.schema(), to.name())) {
      throw SqlError.TABLE_EXISTS.with(to.name());
    }
    return ViewDefinition.TYPE.put(
        ViewDefinition.TYPE.remove(objects, from.schema(), from.name()),
        to.schema(),
        to.name(),
        view.renamed(to.name()));
  }
}
