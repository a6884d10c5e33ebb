package io.polarj.sql.catalog;

import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.value.type.MySqlTypes;
import io.polarj.sql.value.type.ResultColumn;
import java.util.List;
import java.util.function.BiFunction;

/** Derives the columns of a view or of CREATE TABLE ... SELECT from the result of its query. */
public record ResultDefinitions(BiFunction<String, String, TableDef> tables) {
  /** As in MySQL, a longer string becomes TEXT or BLOB, so that a row can have many. */
  private static final int MAX_IN_ROW = 512;

  private static final int MAX_BLOB_BYTES = 65535;

  public ColumnDef definition(ResultColumn column) {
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
      case VARCHAR, CHAR -> sized(type, TypeKind.TEXT, TypeKind.LONGTEXT);
      case VARBINARY, BINARY -> sized(type, TypeKind.BLOB, TypeKind.LONGBLOB);
      default -> type;
    };
  }

  private static ColumnType sized(ColumnType type, TypeKind large, TypeKind largest) {
    if (type.length() <= MAX_IN_ROW) {
      return type;
    }
    long bytes = (long) type.length() * type.collation().characterSet().maxBytes();
    return new ColumnType(
        bytes <= MAX_BLOB_BYTES ? large : largest, false, 0, 0, type.collation(), List.of());
  }

  private static String zero(ColumnType type) {
    return MySqlTypes.isNumeric(type)
        ? "'0'"
        : type.kind() == TypeKind.VARCHAR || type.kind() == TypeKind.CHAR ? "''" : null;
  }
}
