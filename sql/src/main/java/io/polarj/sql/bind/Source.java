package io.polarj.sql.bind;

import io.polarj.sql.bind.validate.ColumnName;
import io.polarj.sql.bind.validate.NameIndex;
import io.polarj.sql.bind.validate.PolarTable;
import io.polarj.sql.error.SqlError;
import java.util.List;
import java.util.Objects;

/**
 * An item of FROM under its alias. Its fields are those of the row from {@code offset} on, unless
 * it is a merged {@code view}. Only a base table has a {@code table}.
 */
record Source(
    String schema,
    String alias,
    int offset,
    List<Field> fields,
    PolarTable table,
    MergedView view,
    NameIndex names) {
  Source(
      String schema,
      String alias,
      int offset,
      List<Field> fields,
      PolarTable table,
      MergedView view) {
    this(schema, alias, offset, fields, table, view, new NameIndex(fields, Field::name));
  }

  Source(String schema, String alias, int offset, List<Field> fields) {
    this(schema, alias, offset, fields, null, null);
  }

  /** The source that the full name of a validated column refers to. */
  static Source owning(ColumnName column, List<Source> sources) {
    return sources.stream()
        .filter(source ->
            source.alias.equals(column.table())
                && source.schema.equals(Objects.requireNonNullElse(column.schema(), "")))
        .findFirst()
        .orElseThrow();
  }

  int ordinal(String column) {
    return names.find(column).stream()
        .findFirst()
        .orElseThrow(() -> SqlError.BAD_FIELD.with(column, "field list"));
  }

  Source renamed(String newAlias) {
    return new Source(schema, newAlias, offset, fields, table, view, names);
  }

  Source shifted(int by) {
    return new Source(
        schema, alias, offset + by, fields, table, view == null ? null : view.shifted(by), names);
  }
}
