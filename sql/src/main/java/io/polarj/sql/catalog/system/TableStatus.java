package io.polarj.sql.catalog.system;

import io.polarj.engine.api.EngineAdmin;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.catalog.ReportedStatistics;
import io.polarj.sql.catalog.SystemSchemas;
import io.polarj.sql.catalog.TableOptions;
import io.polarj.sql.metadata.view.ViewDefinition;
import java.util.stream.Stream;

/** The rows of information_schema.TABLES, from which SHOW TABLES and SHOW TABLE STATUS derive. */
final class TableStatus {
  private static final long DEFINITION_VERSION = 10;

  private final EngineAdmin engine;

  TableStatus(EngineAdmin engine) {
    this.engine = engine;
  }

  VirtualTable table() {
    return VirtualTable.named("TABLES").selectedNamedRows((_, selection) -> rows(selection));
  }

  private Stream<Row> rows(CatalogSelection selection) {
    return Stream.of(
            selection.systemTables().stream().map(TableStatus::system),
            selection.tables().stream().map(this::stored),
            selection.views().stream().map(TableStatus::view))
        .flatMap(rows -> rows);
  }

  private static Row named(String schema, String name, String type) {
    return Row.of("TABLE_CATALOG", "def")
        .and("TABLE_SCHEMA", schema)
        .and("TABLE_NAME", name)
        .and("TABLE_TYPE", type)
        .and("CREATE_TIME", null);
  }

  private static Row withoutData(TableDef table) {
    Row row = named(table.schema(), table.name(), SystemSchemas.tableType(table));
    Stream.of("TABLE_ROWS", "AVG_ROW_LENGTH", "DATA_LENGTH", "MAX_DATA_LENGTH", "INDEX_LENGTH")
        .forEach(size -> row.and(size, 0));
    return row.and("DATA_FREE", 0)
        .and("VERSION", DEFINITION_VERSION)
        .and("CREATE_OPTIONS", TableOptions.createOptions(table))
        .and("TABLE_COMMENT", table.options().getOrDefault("COMMENT", ""));
  }

  private static Row system(TableDef table) {
    String engineName = SystemSchemas.engine(table.schema());
    return engineName == null
        ? withoutData(table)
        : withoutData(table)
            .and("ENGINE", engineName)
            .and("ROW_FORMAT", TableOptions.rowFormat(table))
            .and("TABLE_COLLATION", SystemSchemas.collation(table.schema()).sqlName());
  }

  private Row stored(TableDef table) {
    ReportedStatistics sizes = new ReportedStatistics(engine.statistics(), table);
    return withoutData(table)
        .and("ENGINE", TableOptions.engine(table))
        .and("ROW_FORMAT", TableOptions.rowFormat(table))
        .and("TABLE_ROWS", sizes.rows())
        .and("AVG_ROW_LENGTH", sizes.averageRowBytes())
        .and("DATA_LENGTH", sizes.dataBytes())
        .and("INDEX_LENGTH", sizes.indexBytes())
        .and("AUTO_INCREMENT", engine.nextAutoIncrement(table).orElse(null))
        .and("CREATE_TIME", TableOptions.created(table))
        .and("TABLE_COLLATION", TableOptions.collation(table, engine.catalog()).sqlName());
  }

  private static Row view(ViewDefinition view) {
    return named(view.schema(), view.name(), "VIEW").and("TABLE_COMMENT", "VIEW");
  }
}
