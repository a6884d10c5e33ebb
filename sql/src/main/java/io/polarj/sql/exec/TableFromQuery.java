package io.polarj.sql.exec;

import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.catalog.CatalogTables;
import io.polarj.sql.catalog.ResultDefinitions;
import io.polarj.sql.parse.ast.MySqlInsert;
import io.polarj.sql.parse.ast.Statement.CreateTable;
import io.polarj.sql.value.type.ResultColumn;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.parser.SqlParserPos;

/** Expands CREATE TABLE ... SELECT to a CREATE TABLE and an INSERT. Single-use. */
final class TableFromQuery {

  private final CreateTable written;
  private final List<ResultColumn> columns;
  private final BiFunction<String, String, TableDef> tables;

  TableFromQuery(
      CreateTable written,
      List<ResultColumn> columns,
      BiFunction<String, String, TableDef> tables) {
    this.written = written;
    this.columns = columns;
    this.tables = tables;
  }

  /**
   * Columns that are absent from the query come first. A column that is both selected and declared
   * keeps its declared definition.
   */
  CreateTable definition() {
    List<ColumnDef> all = new ArrayList<>(written.columns());
    all.removeIf(column -> columns.stream().anyMatch(c -> same(c, column)));
    for (ResultColumn column : columns) {
      all.add(
          written.columns().stream()
              .filter(declared -> same(column, declared))
              .findFirst()
              .orElseGet(() -> new ResultDefinitions(tables).definition(column)));
    }
    return new CreateTable(
        written.name(),
        written.ifNotExists(),
        written.temporary(),
        all,
        written.indexes(),
        written.constraints(),
        written.options(),
        all.stream()
            .filter(column ->
                !written.columns().contains(column) || written.collated().contains(column.name()))
            .map(ColumnDef::name)
            .collect(Collectors.toSet()),
        written.definitions(),
        null,
        written.partitioning());
  }

  private static boolean same(ResultColumn column, ColumnDef declared) {
    return declared.name().equalsIgnoreCase(column.name());
  }

  /** The statement that fills the table. */
  MySqlInsert insert(String schema) {
    SqlParserPos pos = SqlParserPos.ZERO;
    SqlNodeList names = new SqlNodeList(pos);
    columns.forEach(column -> names.add(new SqlIdentifier(column.name(), pos)));
    return new MySqlInsert(
        pos,
        written.rows().mode(),
        new SqlIdentifier(List.of(schema, CatalogTables.NEW_TABLE), pos),
        written.rows().query(),
        names,
        null,
        null,
        new SqlNodeList(pos),
        new SqlNodeList(pos));
  }
}
