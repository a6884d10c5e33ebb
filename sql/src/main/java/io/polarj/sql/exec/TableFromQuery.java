package io.polarj.sql.exec;

import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.ast.MySqlInsert;
import io.polarj.sql.ast.Statement.CreateTable;
import io.polarj.sql.catalog.CatalogTables;
import io.polarj.sql.result.ResultColumn;
import io.polarj.sql.type.MySqlTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.parser.SqlParserPos;

/** CREATE TABLE ... SELECT as the two statements that it is short for. One use. */
final class TableFromQuery {
  private static final int MAX_VARCHAR = 16383;
  private static final int MAX_VARBINARY = 65532;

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

  /** Columns that the query does not have come first; those that it has are as they are defined. */
  CreateTable definition() {
    List<ColumnDef> all = new ArrayList<>(written.columns());
    all.removeIf(column -> columns.stream().anyMatch(c -> same(c, column)));
    for (ResultColumn column : columns) {
      all.add(
          written.columns().stream()
              .filter(declared -> same(column, declared))
              .findFirst()
              .orElseGet(() -> definition(column)));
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
        null);
  }

  private static boolean same(ResultColumn column, ColumnDef declared) {
    return declared.name().equalsIgnoreCase(column.name());
  }

  private ColumnDef definition(ResultColumn column) {
    boolean nullable = (column.flags() & ResultColumn.NOT_NULL) == 0;
    TableDef origin =
        column.schema().isEmpty() || column.originalTable().isEmpty()
            ? null
            : tables.apply(column.schema(), column.originalTable());
    int ordinal = origin == null ? -1 : origin.column(column.originalName());
    if (ordinal < 0) {
      ColumnType type = stored(column.type());
      return new ColumnDef(
          column.name(), type, nullable, nullable ? null : zero(type), false, false, "");
    }
    ColumnDef c = origin.columns().get(ordinal);
    String defaultSql = c.autoIncrement() && !nullable ? "'0'" : c.defaultSql();
    return new ColumnDef(
        column.name(),
        c.type(),
        nullable,
        defaultSql,
        false,
        c.onUpdateNow(),
        c.comment(),
        c.explicitCollation());
  }

  /** The type of a column that can hold values of an expression. */
  private static ColumnType stored(ColumnType type) {
    if (type == MySqlTypes.NULL) {
      return new ColumnType(
          TypeKind.BINARY, false, 0, 0, io.polarj.engine.schema.Collation.BINARY, List.of());
    }
    if (type == MySqlTypes.TRUTH) {
      return MySqlTypes.INT;
    }
    return switch (type.kind()) {
      case DECIMAL -> MySqlTypes.decimal(type.length(), type.scale());
      case VARCHAR, CHAR -> type.length() <= MAX_VARCHAR ? type : sized(type, TypeKind.LONGTEXT);
      case VARBINARY, BINARY ->
          type.length() <= MAX_VARBINARY ? type : sized(type, TypeKind.LONGBLOB);
      default -> type;
    };
  }

  private static ColumnType sized(ColumnType type, TypeKind kind) {
    return new ColumnType(kind, false, 0, 0, type.collation(), List.of());
  }

  private static String zero(ColumnType type) {
    return MySqlTypes.isNumeric(type)
        ? "'0'"
        : type.kind() == TypeKind.VARCHAR || type.kind() == TypeKind.CHAR ? "''" : null;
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
        new SqlNodeList(pos),
        new SqlNodeList(pos));
  }
}
