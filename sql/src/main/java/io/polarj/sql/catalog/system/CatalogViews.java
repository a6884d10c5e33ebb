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
import io.polarj.sql.value.geometry.CellGrids;
import io.polarj.sql.value.geometry.GeometryType;
import io.polarj.sql.value.temporal.TimestampDefaults;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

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

  private Stream<Object[]> schemata() {
    TreeSet<String> names = new TreeSet<>(SystemSchemas.names());
    names.addAll(catalog.schemas());
    return names.stream()
        .map(name -> {
          // Connector/J applies the collation of information_schema to the columns of its tables.
          Collation collation = SystemSchemas.collation(name, catalog);
          return new Object[] {
            CATALOG, name, collation.characterSet().sqlName(), collation.sqlName(), null, "NO"
          };
        });
  }

  private static Stream<TableDef> allTables(CatalogSelection selection) {
    return Stream.concat(selection.systemTables().stream(), selection.tables().stream());
  }

  private Stream<Object[]> columnRows(Session session, CatalogSelection selection) {
    return Stream.concat(allTables(selection), views.asTables(session, selection))
        .map(table -> TimestampDefaults.inZone(table, session.timeZone()))
        .flatMap(table ->
            IntStream.range(0, table.columns().size())
                .takeWhile(i -> !table.columns().get(i).hidden())
                .mapToObj(i -> columnRow(table, i, session.privileges())));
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

  private static String name(IndexDef index) {
    return index.primary() ? "PRIMARY" : index.name();
  }

  private Stream<Object[]> statistics(CatalogSelection selection) {
    return allTables(selection)
        .flatMap(table ->
            table.indexes().stream()
                .flatMap(index ->
                    IntStream.range(0, index.columns().size())
                        .mapToObj(position -> indexPartRow(table, index, position))));
  }

  private Object[] indexPartRow(TableDef table, IndexDef index, int position) {
    IndexColumn part = index.columns().get(position);
    ColumnDef column = table.columns().get(part.column());
    return new Object[] {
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
      CellGrids.isEmpty(table, index) ? "empty" : "",
      index.options().comment(),
      index.options().visible() ? "YES" : "NO",
      column.hidden() ? TableDescription.expression(column) : null
    };
  }
}
