package io.polarj.sql.exec.ddl;

import io.polarj.engine.schema.Coercibility;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.Generation;
import io.polarj.engine.schema.IndexKind;
import io.polarj.engine.schema.IndexOptions;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.bind.TableExpressions;
import io.polarj.sql.bind.validate.BindInputs;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.parse.ast.Statement.IndexPart;
import io.polarj.sql.parse.ast.Statement.IndexSpec;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;

/** Represents each distinct expression in a table's indexes by a hidden generated column. */
final class FunctionalIndexes {
  static final String DEFAULT_NAME = "functional_index";

  private FunctionalIndexes() {}

  /** Validates the functional parts of an index and gives them their canonical text. */
  static IndexSpec canonical(IndexSpec index, ColumnExpressions rules) {
    List<IndexPart> parts = new ArrayList<>();
    IndexOptions options = index.options();
    int arrays = 0;
    for (IndexPart part : index.parts()) {
      if (!part.functional()) {
        parts.add(part);
        continue;
      }
      RexNode expression =
          rules.checked(
              part.column(),
              ColumnExpressions.Use.KEY_PART,
              Objects.requireNonNullElse(index.name(), DEFAULT_NAME));
      if (TableExpressions.elementType(part.column()) != null) {
        if (++arrays > 1) {
          throw SqlError.NOT_SUPPORTED_YET.with("more than one multi-valued key part per index");
        }
        if (part.descending()) {
          throw SqlError.WRONG_USAGE.with("multi-valued index", "explicit index order");
        }
        options = options.kind().isSearch() ? options : options.withKind(IndexKind.MULTI_VALUED);
      } else if (expression instanceof RexInputRef) {
        throw SqlError.FUNCTIONAL_ON_COLUMN.with();
      }
      parts.add(new IndexPart(rules.canonical(part.column()), 0, part.descending(), true));
    }
    return new IndexSpec(index.name(), index.primary(), index.unique(), parts, options);
  }

  /** Sorted, so that the hidden columns do not depend on the order of the indexes. */
  static List<String> expressions(List<IndexSpec> indexes) {
    return indexes.stream()
        .flatMap(index -> index.parts().stream())
        .filter(IndexPart::functional)
        .map(IndexPart::column)
        .distinct()
        .sorted()
        .toList();
  }

  static List<ColumnDef> hiddenColumns(List<IndexSpec> indexes, ColumnExpressions rules) {
    List<ColumnDef> hidden = new ArrayList<>();
    for (String sql : expressions(indexes)) {
      ColumnType type =
          TableExpressions.elementType(sql) != null
              ? ColumnType.of(TypeKind.LONGBLOB)
              : keyType(
                  MySqlTypes.columnType(
                      TableExpressions.bind(sql, rules.table(), BindInputs.of(rules.session()))
                          .getType()));
      hidden.add(
          ColumnDef.of("!hidden!" + hidden.size(), type, true)
              .withGeneration(new Generation(sql, Generation.Kind.KEY_PART)));
    }
    return hidden;
  }

  static int ordinal(List<ColumnDef> columns, String expression) {
    return columns.stream()
        .map(ColumnDef::generation)
        .toList()
        .indexOf(new Generation(expression, Generation.Kind.KEY_PART));
  }

  /** A type that holds every value of the expression unchanged. */
  private static ColumnType keyType(ColumnType type) {
    return switch (type.kind()) {
      case TINYINT, SMALLINT, MEDIUMINT, INT, BIGINT, YEAR ->
          type.unsigned() ? MySqlTypes.UNSIGNED_BIGINT : MySqlTypes.BIGINT;
      case DECIMAL -> MySqlTypes.decimal(type.length(), type.scale());
      case FLOAT, DOUBLE -> MySqlTypes.DOUBLE;
      case CHAR, VARCHAR, ENUM, SET -> string(TypeKind.VARCHAR, type);
      case BINARY, VARBINARY -> string(TypeKind.VARBINARY, type);
      case BIT, DATE, TIME, DATETIME, TIMESTAMP -> type.withCoercibility(Coercibility.IMPLICIT);
      case JSON, GEOMETRY -> throw SqlError.FUNCTIONAL_ON_JSON.with();
      default -> throw SqlError.FUNCTIONAL_ON_LOB.with();
    };
  }

  private static ColumnType string(TypeKind kind, ColumnType type) {
    if (MySqlTypes.length(type) > TableDefinition.MAX_KEY_BYTES) {
      throw SqlError.FUNCTIONAL_ON_LOB.with();
    }
    return new ColumnType(
        kind, false, MySqlTypes.length(type), 0, type.collation().current(), List.of());
  }
}
