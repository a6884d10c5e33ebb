package io.polarj.sql.catalog.text;

import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.sql.lex.Identifiers;
import io.polarj.sql.value.json.JsonColumn;
import io.polarj.sql.value.json.JsonTable;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.stream.Collectors;

/** Prints the path and columns of JSON_TABLE. */
final class JsonTableText {
  private JsonTableText() {}

  static String of(JsonTable table) {
    return TypeText.quote(table.path().toString())
        + table.columns().stream()
            .map(JsonTableText::column)
            .collect(Collectors.joining(", ", " columns (", ")"));
  }

  private static String column(JsonColumn column) {
    return switch (column) {
      case JsonColumn.Ordinality ordinality ->
          Identifiers.quote(ordinality.column().name()) + " for ordinality";
      case JsonColumn.Exists exists ->
          typed(exists.column()) + " exists path " + TypeText.quote(exists.path().toString());
      case JsonColumn.Value value ->
          typed(value.column())
              + " path "
              + TypeText.quote(value.path().toString())
              + fallback(value.onEmpty(), "empty")
              + fallback(value.onError(), "error");
      case JsonTable nested -> "nested path " + of(nested);
    };
  }

  private static String typed(ColumnDef column) {
    Collation collation = column.type().collation();
    String type = Identifiers.quote(column.name()) + " " + TypeText.full(column.type());
    return MySqlTypes.isText(column.type().kind())
        ? type
            + " character set "
            + collation.characterSet().sqlName()
            + (collation == collation.characterSet().defaultCollation()
                ? ""
                : " collate " + collation.sqlName())
        : type;
  }

  private static String fallback(JsonColumn.Fallback fallback, String event) {
    if (fallback.error()) {
      return " error on " + event;
    }
    return fallback.json() == null
        ? ""
        : " default " + TypeText.quote(fallback.json()) + " on " + event;
  }
}
