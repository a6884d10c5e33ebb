package io.polarj.sql.catalog.system;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.catalog.SystemSchemas;
import io.polarj.sql.catalog.text.TableDescription;
import io.polarj.sql.catalog.text.TypeText;
import io.polarj.sql.value.geometry.GeometryType;
import java.util.List;
import java.util.stream.Stream;

/**
 * The tables of information_schema that add attributes to databases, tables, columns and keys.
 * PolarJ has no engine attributes, so the *_EXTENSIONS tables only list their objects.
 */
record ExtensionViews(Catalog catalog) {
  List<VirtualTable> tables() {
    return List.of(
        VirtualTable.named("SCHEMATA_EXTENSIONS")
            .namedRows(_ ->
                Stream.concat(SystemSchemas.names().stream(), catalog.schemas().stream())
                    .map(name ->
                        Row.of("CATALOG_NAME", "def").and("SCHEMA_NAME", name).and("OPTIONS", ""))),
        VirtualTable.named("TABLES_EXTENSIONS").perTable(table -> Stream.of(row(table))),
        VirtualTable.named("COLUMNS_EXTENSIONS")
            .perTable(table ->
                table.declaredColumns().stream()
                    .map(column -> row(table).and("COLUMN_NAME", column.name()))),
        VirtualTable.named("TABLE_CONSTRAINTS_EXTENSIONS")
            .name("CONSTRAINT_NAME", NameKind.INDEX)
            .perTable(ExtensionViews::indexes),
        VirtualTable.named("ST_GEOMETRY_COLUMNS").perTable(ExtensionViews::geometryColumns));
  }

  private static Row row(TableDef table) {
    return Row.of(table).and("TABLE_CATALOG", "def");
  }

  /** As in MySQL, the rows are those of all indexes, and not those of the constraints. */
  private static Stream<Row> indexes(TableDef table) {
    return TableDescription.orderedIndexes(table).stream()
        .map(index ->
            Row.of("CONSTRAINT_CATALOG", "def")
                .and("CONSTRAINT_SCHEMA", table.schema())
                .and("CONSTRAINT_NAME", index.name())
                .and("TABLE_NAME", table.name()));
  }

  private static Stream<Row> geometryColumns(TableDef table) {
    return table.declaredColumns().stream()
        .filter(column -> column.type().kind() == TypeKind.GEOMETRY)
        .map(column ->
            row(table)
                .and("COLUMN_NAME", column.name())
                .and("SRS_NAME", SpatialViews.systemName(GeometryType.srid(column.type())))
                .and("SRS_ID", GeometryType.srid(column.type()))
                .and("GEOMETRY_TYPE_NAME", TypeText.name(column.type())));
  }
}
