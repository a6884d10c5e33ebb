package io.polarj.sql.catalog;

import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.session.SessionContext;
import io.polarj.sql.type.Collations;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * A table whose rows are computed when it is read.
 *
 * @param names by column, the kinds of names whose conditions reach {@code rows} as a selection
 */
record VirtualTable(
    TableDef def,
    Map<Integer, NameKind> names,
    BiFunction<SessionContext, CatalogSelection, List<Object[]>> rows) {

  static Builder named(String name) {
    return new Builder(name);
  }

  static final class Builder {
    private final String name;
    private final List<ColumnDef> columns = new ArrayList<>();

    private final Map<Integer, NameKind> names = new HashMap<>();

    private String schema = SystemSchemas.INFORMATION_SCHEMA;

    private Builder(String name) {
      this.name = name;
    }

    /** Places the table in another system schema. */
    Builder in(String systemSchema) {
      schema = systemSchema;
      return this;
    }

    /** Adds character columns. */
    Builder text(String... columnNames) {
      for (String column : columnNames) {
        columns.add(ColumnDef.of(column, text(), true));
      }
      return this;
    }

    /** Adds a character column that is too long for VARCHAR. */
    Builder longText(String column) {
      ColumnType type = text();
      columns.add(
          ColumnDef.of(
              column,
              new ColumnType(TypeKind.LONGTEXT, false, 0, 0, type.collation(), List.of()),
              true));
      return this;
    }

    /** Adds BIGINT columns. */
    Builder number(String... columnNames) {
      for (String column : columnNames) {
        columns.add(
            ColumnDef.of(
                column,
                new ColumnType(
                    TypeKind.BIGINT,
                    false,
                    20,
                    0,
                    io.polarj.engine.schema.Collation.BINARY,
                    List.of()),
                true));
      }
      return this;
    }

    Builder time(String... columnNames) {
      for (String column : columnNames) {
        columns.add(ColumnDef.of(column, ColumnType.of(TypeKind.DATETIME), true));
      }
      return this;
    }

    /** A character column with a narrower kind of name than its standard name implies. */
    Builder name(String column, NameKind kind) {
      names.put(columns.size(), kind);
      return text(column);
    }

    VirtualTable rows(Function<SessionContext, List<Object[]>> rows) {
      return new VirtualTable(def(), Map.of(), (session, _) -> rows.apply(session));
    }

    /** Completes a table that describes the selected objects of the catalog. */
    VirtualTable selectedRows(BiFunction<SessionContext, CatalogSelection, List<Object[]>> rows) {
      for (int i = 0; i < columns.size(); i++) {
        names.computeIfAbsent(i, column -> NameKind.ofColumn(columns.get(column).name()));
      }
      return new VirtualTable(def(), Map.copyOf(names), rows);
    }

    private TableDef def() {
      return new TableDef(0, 0, schema, name, columns, List.of(), Map.of());
    }

    VirtualTable empty() {
      return rows(session -> List.of());
    }

    private static ColumnType text() {
      return new ColumnType(TypeKind.VARCHAR, false, 512, 0, Collations.SYSTEM, List.of());
    }
  }
}
