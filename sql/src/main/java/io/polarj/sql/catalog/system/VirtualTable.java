package io.polarj.sql.catalog.system;

import io.polarj.engine.schema.TableDef;
import io.polarj.sql.catalog.SystemSchemas;
import io.polarj.sql.catalog.SystemTables;
import io.polarj.sql.context.Store;
import io.polarj.sql.session.Session;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Computes the rows of a table that {@link SystemTables} declares. A row is an array with a value
 * for each declared column, or a {@link Row}, which names the columns that it fills. Rows are
 * streamed, so that their consumer can count each before the next is built.
 *
 * @param names by column, the kinds of names whose conditions reach {@code rows} as a selection
 */
record VirtualTable(
    TableDef def,
    Map<Integer, NameKind> names,
    BiFunction<Session, CatalogSelection, Stream<Object[]>> rows) {

  /** A table of information_schema. */
  static Builder named(String name) {
    return in(SystemSchemas.INFORMATION_SCHEMA, name);
  }

  static Builder in(String schema, String name) {
    return new Builder(
        Objects.requireNonNull(SystemTables.declared(schema, name), name + " is not declared"));
  }

  Stream<Object[]> visibleRows(Session session, CatalogSelection selection) {
    return RowVisibility.filter(def, rows.apply(session, selection), session.privileges());
  }

  static final class Builder {
    private final TableDef def;
    private final Map<Integer, NameKind> names = new HashMap<>();

    private boolean standardNames = true;

    private Builder(TableDef def) {
      this.def = def;
    }

    /** Gives a column another kind of name than its standard name implies. */
    Builder name(String column, NameKind kind) {
      names.put(def.column(column), kind);
      return this;
    }

    /** Selects by these two columns alone, because other standard names mean other objects. */
    Builder onlyNames(String schemaColumn, String objectColumn) {
      standardNames = false;
      return name(schemaColumn, NameKind.SCHEMA).name(objectColumn, NameKind.OBJECT);
    }

    /** Completes a table whose size no client can increase. */
    VirtualTable fixedRows(Function<Session, List<Object[]>> rows) {
      return rows(session -> rows.apply(session).stream());
    }

    VirtualTable rows(Function<Session, Stream<Object[]>> rows) {
      return new VirtualTable(def, Map.of(), (session, _) -> checked(rows.apply(session)));
    }

    VirtualTable namedRows(Function<Session, Stream<Row>> rows) {
      return rows(session -> arrays(rows.apply(session)));
    }

    /** Completes a table that describes the selected objects of the catalog. */
    VirtualTable selectedRows(BiFunction<Session, CatalogSelection, Stream<Object[]>> rows) {
      for (int i = 0; standardNames && i < def.columns().size(); i++) {
        names.computeIfAbsent(i, column -> NameKind.ofColumn(def.columns().get(column).name()));
      }
      return new VirtualTable(
          def, Map.copyOf(names), (session, selection) -> checked(rows.apply(session, selection)));
    }

    VirtualTable selectedNamedRows(BiFunction<Session, CatalogSelection, Stream<Row>> rows) {
      return selectedRows((session, selection) -> arrays(rows.apply(session, selection)));
    }

    /** Completes a table with rows for each selected stored table that the session may see. */
    VirtualTable perTable(Function<TableDef, Stream<Row>> rows) {
      return selectedNamedRows((session, selection) ->
          selection.tables().stream()
              .filter(table -> session.privileges().sees(Store.resourceOf(table)))
              .flatMap(rows));
    }

    private Stream<Object[]> arrays(Stream<Row> rows) {
      return rows.map(row -> row.in(def));
    }

    private Stream<Object[]> checked(Stream<Object[]> rows) {
      return rows.map(row -> {
        if (row.length != def.columns().size()) {
          throw new IllegalStateException(row.length + " values in a row of " + def.name());
        }
        return row;
      });
    }
  }
}
