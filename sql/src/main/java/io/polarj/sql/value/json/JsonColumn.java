package io.polarj.sql.value.json;

import io.polarj.engine.schema.ColumnDef;

/** A column of JSON_TABLE, or a group of nested columns. */
public sealed interface JsonColumn
    permits JsonColumn.Ordinality, JsonColumn.Exists, JsonColumn.Value, JsonTable {
  record Ordinality(ColumnDef column) implements JsonColumn {}

  record Exists(ColumnDef column, JsonPath path) implements JsonColumn {}

  record Value(ColumnDef column, JsonPath path, Fallback onEmpty, Fallback onError)
      implements JsonColumn {}

  /** ON EMPTY or ON ERROR. {@code json} is the text after DEFAULT, or null. */
  record Fallback(boolean error, String json) {}
}
