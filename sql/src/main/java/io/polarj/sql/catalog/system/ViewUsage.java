package io.polarj.sql.catalog.system;

import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.validate.TableLookup;
import io.polarj.sql.context.Store;
import io.polarj.sql.metadata.account.Resource;
import io.polarj.sql.metadata.program.ProgramOperator;
import io.polarj.sql.metadata.view.ViewDefinition;
import io.polarj.sql.session.Session;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** VIEW_TABLE_USAGE and VIEW_ROUTINE_USAGE: the objects that the query of each view names. */
record ViewUsage(StoredViews views, TableLookup catalog) {
  /**
   * Notes the names that a query looks up. Other views look like tables, so it stays one level
   * deep.
   */
  private record Recorder(ViewUsage usage, Session session, Set<Resource> used)
      implements TableLookup {
    @Override
    public boolean schemaExists(String schema) {
      return usage.catalog.schemaExists(schema);
    }

    @Override
    public TableDef table(String schema, String name) {
      ViewDefinition view = usage.catalog.view(schema, name);
      TableDef table =
          view == null
              ? usage.catalog.table(schema, name)
              : usage.views.asTable(view, usage.views.query(view, session));
      if (table != null) {
        used.add(Store.resourceOf(table));
      }
      return table;
    }

    @Override
    public boolean virtual(String schema) {
      return true; // The tables are not opened, and a view has no key.
    }

    @Override
    public ProgramOperator.FunctionCall function(String schema, String name) {
      used.add(Resource.routine(true, schema, name));
      return usage.catalog.function(schema, name);
    }

    @Override
    public boolean hasFunction(String schema, String name) {
      return usage.catalog.hasFunction(schema, name);
    }
  }

  List<VirtualTable> tables() {
    return List.of(
        table("VIEW_TABLE_USAGE", "VIEW_", "TABLE_", Resource.Level.TABLE),
        table("VIEW_ROUTINE_USAGE", "TABLE_", "SPECIFIC_", Resource.Level.FUNCTION));
  }

  /** The prefixes are those of the columns that name the view and the object that it uses. */
  private VirtualTable table(String name, String ofView, String ofUsed, Resource.Level level) {
    return VirtualTable.named(name)
        .onlyNames(ofView + "SCHEMA", ofView + "NAME")
        .selectedNamedRows((session, selection) ->
            selection.views().stream()
                .flatMap(view ->
                    used(view, session, object -> object.level() == level)
                        .map(object ->
                            Row.of(ofView + "CATALOG", "def")
                                .and(ofView + "SCHEMA", view.schema())
                                .and(ofView + "NAME", view.name())
                                .and(ofUsed + "CATALOG", "def")
                                .and(ofUsed + "SCHEMA", object.schema())
                                .and(ofUsed + "NAME", object.name()))));
  }

  private Stream<Resource> used(ViewDefinition view, Session session, Predicate<Resource> wanted) {
    Set<Resource> used = new LinkedHashSet<>();
    return views.isValid(view, session, new Recorder(this, session, used))
        ? used.stream().filter(wanted).filter(session.privileges()::sees)
        : Stream.empty();
  }
}
