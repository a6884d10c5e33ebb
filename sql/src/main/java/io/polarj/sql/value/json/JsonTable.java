package io.polarj.sql.value.json;

import io.polarj.engine.schema.ColumnDef;
import java.util.List;
import java.util.stream.Stream;

/** The row path and columns of JSON_TABLE or of a NESTED PATH clause. */
public record JsonTable(JsonPath path, List<JsonColumn> columns) implements JsonColumn {
  /** The columns of the result, including the nested ones. */
  public List<ColumnDef> flattened() {
    return columns.stream()
        .flatMap(column ->
            switch (column) {
              case Ordinality ordinality -> Stream.of(ordinality.column());
              case Exists exists -> Stream.of(exists.column());
              case Value value -> Stream.of(value.column());
              case JsonTable nested -> nested.flattened().stream();
            })
        .toList();
  }
}
