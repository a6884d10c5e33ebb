package io.polarj.sql.bind;

import io.polarj.sql.value.type.MySqlTypes;
import io.polarj.sql.value.type.ReportedType;
import io.polarj.sql.value.type.ResultColumn;
import org.apache.calcite.rel.type.RelDataType;

/**
 * A column of a row source. {@code origin} identifies its table and column; the names are empty for
 * a computed column.
 */
record Field(String name, RelDataType type, ResultColumn origin) {
  /** A field that is reported as a table's column of its type. */
  static Field computed(String name, RelDataType type) {
    return computed(name, type, ReportedType.ofColumn(MySqlTypes.columnType(type)), 0);
  }

  static Field computed(String name, RelDataType type, ReportedType reported, int flags) {
    return new Field(
        name,
        type,
        new ResultColumn("", "", "", name, "", MySqlTypes.columnType(type), reported, flags));
  }

  Field reportedAs(ReportedType reported) {
    return new Field(name, type, origin.withReported(reported));
  }

  /** The same field as one that an outer join or an aggregation can fill with NULL. */
  Field optional() {
    return new Field(name, type, origin.withFlags(origin.flags() & ~ResultColumn.NEVER_NULL));
  }

  /** The same column of a derived table with another alias. */
  Field in(String alias) {
    return new Field(
        name,
        type,
        new ResultColumn(
            origin.schema(),
            alias,
            origin.originalTable(),
            origin.name(),
            origin.originalName(),
            origin.type(),
            origin.reported(),
            origin.flags()));
  }
}
