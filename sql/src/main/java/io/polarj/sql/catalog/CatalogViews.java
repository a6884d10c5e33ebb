package io.polarj.sql.catalog;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.Engine;
import io.polarj.engine.api.Statistics;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexKind;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.account.Privileges;
import io.polarj.sql.geometry.GeometryType;
import io.polarj.sql.session.SessionContext;
import io.polarj.sql.temporal.TimestampDefaults;
import io.polarj.sql.type.Collations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** The information_schema tables that describe schemas, tables, columns and keys. */
final class CatalogViews {
  private static final String CATALOG = "def";
  private static final int TABLES_COLUMNS = 21;

  private final Engine engine;
  private final Catalog catalog;
  private final StoredViews views;
  private final Supplier<List<TableDef>> virtualTables;

  CatalogViews(Engine engine, StoredViews views, Supplier<List<TableDef>> virtualTables) {
    this.engine = engine;
    this.views = views;
    this.catalog = engine.catalog();
    this.virtualTables = virtualTables;
  }

  List<VirtualTable> tables() {
    List<VirtualTable> tables = new ArrayList<>();
    tables.add(
        VirtualTable.named("SCHEMATA")
            .text(
                "CATALOG_NAME",
                "SCHEMA_NAME",
                "DEFAULT_CHARACTER_SET_NAME",
                "DEFAULT_COLLATION_NAME",
                "SQL_PATH",
                "DEFAULT_ENCRYPTION")
            .rows(s -> schemata()));
    tables.add(tablesTable());
    tables.add(columnsTable());
    tables.add(statisticsTable());
    tables.addAll(new ConstraintViews(catalog).tables());
    tables.addAll(new ProgramViews(catalog).tables());
    tables.addAll(emptyTables());
    return tables;
  }

  private VirtualTable tablesTable() {
    return VirtualTable.named("TABLES")
        .text("TABLE_CATALOG", "TABLE_SCHEMA", "TABLE_NAME", "TABLE_TYPE", "ENGINE")
        .number("VERSION")
        .text("ROW_FORMAT")
        .number(
            "TABLE_ROWS",
            "AVG_ROW_LENGTH",
            "DATA_LENGTH",
            "MAX_DATA_LENGTH",
            "INDEX_LENGTH",
            "DATA_FREE",
            "AUTO_INCREMENT")
        .time("CREATE_TIME", "UPDATE_TIME", "CHECK_TIME")
        .text("TABLE_COLLATION")
        .number("CHECKSUM")
        .text("CREATE_OPTIONS", "TABLE_COMMENT")
        .selectedRows((_, selection) -> tableRows(selection));
  }

  private VirtualTable columnsTable() {
    return VirtualTable.named("COLUMNS")
        .text("TABLE_CATALOG", "TABLE_SCHEMA", "TABLE_NAME", "COLUMN_NAME")
        .number("ORDINAL_POSITION")
        .longText("COLUMN_DEFAULT")
        .text("IS_NULLABLE", "DATA_TYPE")
        .number(
            "CHARACTER_MAXIMUM_LENGTH",
            "CHARACTER_OCTET_LENGTH",
            "NUMERIC_PRECISION",
            "NUMERIC_SCALE",
            "DATETIME_PRECISION")
        .text("CHARACTER_SET_NAME", "COLLATION_NAME")
        .longText("COLUMN_TYPE")
        .text("COLUMN_KEY", "EXTRA", "PRIVILEGES", "COLUMN_COMMENT")
        .longText("GENERATION_EXPRESSION")
        .number("SRS_ID")
        .selectedRows(this::columnRows);
  }

  private VirtualTable statisticsTable() {
    return VirtualTable.named("STATISTICS")
        .text("TABLE_CATALOG", "TABLE_SCHEMA", "TABLE_NAME")
        .number("NON_UNIQUE")
        .text("INDEX_SCHEMA", "INDEX_NAME")
        .number("SEQ_IN_INDEX")
        .text("COLUMN_NAME", "COLLATION")
        .number("CARDINALITY", "SUB_PART")
        .text(
            "PACKED",
            "NULLABLE",
            "INDEX_TYPE",
            "COMMENT",
            "INDEX_COMMENT",
            "IS_VISIBLE",
            "EXPRESSION")
        .selectedRows((_, selection) -> statistics(selection));
  }

  private static List<VirtualTable> emptyTables() {
    return List.of(
        VirtualTable.named("COLUMN_STATISTICS")
            .text("SCHEMA_NAME", "TABLE_NAME", "COLUMN_NAME")
            .longText("HISTOGRAM")
            .empty(),
        VirtualTable.named("EVENTS")
            .text("EVENT_CATALOG", "EVENT_SCHEMA", "EVENT_NAME", "DEFINER", "STATUS")
            .empty(),
        VirtualTable.named("FILES")
            .number("FILE_ID")
            .text(
                "FILE_NAME",
                "FILE_TYPE",
                "TABLESPACE_NAME",
                "TABLE_SCHEMA",
                "TABLE_NAME",
                "LOGFILE_GROUP_NAME",
                "ENGINE",
                "EXTRA")
            .number("TOTAL_EXTENTS", "INITIAL_SIZE", "EXTENT_SIZE")
            .empty(),
        VirtualTable.named("PARTITIONS")
            .text("TABLE_CATALOG", "TABLE_SCHEMA", "TABLE_NAME", "PARTITION_NAME")
            .number("PARTITION_ORDINAL_POSITION")
            .text("PARTITION_METHOD", "TABLESPACE_NAME")
            .empty());
  }

  private List<Object[]> schemata() {
    TreeSet<String> names = new TreeSet<>(SystemSchemas.names());
    names.addAll(catalog.schemas());
    List<Object[]> rows = new ArrayList<>();
    for (String name : names) {
      // Connector/J applies the collation of information_schema to the columns of its tables.
      Collation collation =
          name.equals(SystemSchemas.INFORMATION_SCHEMA)
              ? Collations.SYSTEM
              : catalog.collation(name);
      rows.add(
          new Object[] {
            CATALOG, name, collation.characterSet().sqlName(), collation.sqlName(), null, "NO"
          });
    }
    return rows;
  }

  private void eachTable(CatalogSelection selection, BiConsumer<TableDef, Boolean> consumer) {
    virtualTables.get().stream()
        .filter(table -> selection.includes(table.schema(), table.name()))
        .forEach(table -> consumer.accept(table, true));
    selection.tables().forEach(table -> consumer.accept(table, false));
  }

  private List<Object[]> tableRows(CatalogSelection selection) {
    List<Object[]> rows = new ArrayList<>();
    eachTable(
        selection,
        (table, virtual) -> {
          Map<String, String> options = table.options();
          ReportedStatistics sizes =
              new ReportedStatistics(virtual ? Statistics.NONE : engine.statistics(), table);
          rows.add(
              new Object[] {
                CATALOG,
                table.schema(),
                table.name(),
                virtual ? "SYSTEM VIEW" : "BASE TABLE",
                virtual ? null : "InnoDB",
                10L,
                virtual ? null : TableOptions.rowFormat(table),
                sizes.rows(),
                sizes.averageRowBytes(),
                virtual ? 0L : sizes.dataBytes(),
                0L,
                sizes.indexBytes(),
                0L,
                engine.nextAutoIncrement(table).orElse(null),
                null,
                null,
                null,
                virtual ? null : TableOptions.collation(table, catalog).sqlName(),
                null,
                TableOptions.createOptions(table),
                options.getOrDefault("COMMENT", "")
              });
        });
    selection
        .views()
        .forEach(view ->
            rows.add(
                StoredViews.statusRow(
                    TABLES_COLUMNS, CATALOG, view.schema(), view.name(), "VIEW")));
    return rows;
  }

  private List<Object[]> columnRows(SessionContext session, CatalogSelection selection) {
    List<Object[]> rows = new ArrayList<>();
    List<TableDef> tables = new ArrayList<>();
    eachTable(selection, (table, virtual) -> tables.add(table));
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
    eachTable(
        selection,
        (table, virtual) -> {
          for (IndexDef index : table.indexes()) {
            for (int i = 0; i < index.columns().size(); i++) {
              consumer.accept(table, index, i);
            }
          }
        });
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
                index.kind().name(),
                "",
                index.options().comment(),
                index.options().visible() ? "YES" : "NO",
                column.hidden() ? TableDescription.expression(column) : null
              });
        });
    return rows;
  }
}
