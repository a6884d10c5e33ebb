package io.polarj.sql.catalog.system;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.EngineAdmin;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexKind;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.catalog.ReportedStatistics;
import io.polarj.sql.catalog.SystemSchemas;
import io.polarj.sql.catalog.text.TableDescription;
import io.polarj.sql.metadata.account.Privileges;
import io.polarj.sql.session.Session;
import io.polarj.sql.value.geometry.GeometryType;
import io.polarj.sql.value.temporal.TimestampDefaults;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** The information_schema tables that describe schemas, tables, columns and keys. */
final class CatalogViews {
  private static final String CATALOG = "def";

  private final EngineAdmin engine;
  private final Catalog catalog;
  private final StoredViews views;

  CatalogViews(EngineAdmin engine, StoredViews views) {
    this.engine = engine;
    this.views = views;
    this.catalog = engine.catalog();
  }

  List<VirtualTable> tables() {
    List<VirtualTable> tables = new ArrayList<>();
    tables.add(VirtualTable.named("SCHEMATA").rows(s -> schemata()));
    tables.add(new TableStatus(engine).table());
    tables.add(new PartitionRows(engine.statistics()).table());
    tables.add(VirtualTable.named("COLUMNS").selectedRows(this::columnRows));
    tables.add(
        VirtualTable.named("STATISTICS").selectedRows((_, selection) -> statistics(selection)));
    tables.addAll(new ConstraintViews(catalog).tables());
    tables.addAll(new ProgramViews(catalog).tables());
    return tables;
  }

  private List<Object[]> schemata() {
    TreeSet<String> names = new TreeSet<>(SystemSchemas.names());
    names.addAll(catalog.schemas());
    List<Object[]> rows = new ArrayList<>();
    for (String name : names) {
      // Connector/J applies the collation of information_schema to the columns of its tables.
      Collation collation = SystemSchemas.collation(name, catalog);
      rows.add(
          new Object[] {
            CATALOG, name, collation.characterSet().sqlName(), collation.sqlName(), null, "NO"
          });
    }
    return rows;
  }

  private static List<TableDef> allTables(CatalogSelection selection) {
    List<TableDef> tables = new ArrayList<>(selection.systemTables());
    tables.addAll(selection.tables());
    return tables;
  }

  private List<Object[]> columnRows(Session session, CatalogSelection selection) {
    List<Object[]> rows = new ArrayList<>();
    List<TableDef> tables = allTables(selection);
    views.asTables(session, selection).forEach(tables::add);
    tables.forEach(table -> {
      TableDef shown = TimestampDefaults.inZone(table, session.timeZone());
      for (int i = 0; i < table.columns().size() && !table.columns().get(i).hidden(); i++) {
        rows.add(columnRow(shown, i, session.privileges()));
      }
    });
    return rows;
  }

  private static Object[] columnRow(TableDef table, int ordinal, Privileges privileges) {
    ColumnDef column = table.columns().get(ordinal);
    ColumnType type = column.type();
    return TypeColumns.row(
        CATALOG,
        table.schema(),
        table.name(),
        column.name(),
        ordinal + 1L,
        TableDescription.defaultValue(column),
        column.nullable() ? "YES" : "NO",
        TypeColumns.values(type),
        TableDescription.key(table, ordinal),
        TableDescription.extra(column),
        TableDescription.privileges(table, column, privileges),
        column.comment(),
        TableDescription.expression(column),
        GeometryType.srid(type));
  }

  private interface IndexPart {
    void accept(TableDef table, IndexDef index, int position);
  }

  private void eachIndexPart(CatalogSelection selection, IndexPart consumer) {
    for (TableDef table : allTables(selection)) {
      for (IndexDef index : table.indexes()) {
        for (int i = 0; i < index.columns().size(); i++) {
          consumer.accept(table, index, i);
        }
      }
    }
  }

  private static String name(IndexDef index) {
    return index.primary() ? "PRIMARY" : index.name();
  }

  private List<Object[]> statistics(CatalogSelection selection) {
    List<Object[]> rows = new ArrayList<>();
    eachIndexPart(
        selection,
        (table, index, position) -> {
          IndexColumn part = index.columns().get(position);
          ColumnDef column = table.columns().get(part.column());
          rows.add(
              new Object[] {
                CATALOG,
                table.schema(),
                table.name(),
                index.unique() ? 0L : 1L,
                table.schema(),
                name(index),
                position + 1L,
                column.hidden() ? null : column.name(),
                index.kind() == IndexKind.FULLTEXT ? null : part.descending() ? "D" : "A",
                new ReportedStatistics(engine.statistics(), table).cardinality(index, position),
                part.prefixLength() > 0 ? (Long) (long) part.prefixLength() : null,
                null,
                column.nullable() ? "YES" : "",
                index.kind().sqlName(),
                "",
                index.options().comment(),
                index.options().visible() ? "YES" : "NO",
                column.hidden() ? TableDescription.expression(column) : null
              });
        });
    return rows;
  }
}
