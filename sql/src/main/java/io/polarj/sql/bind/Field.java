package io.polarj.sql.bind;

import io.polarj.sql.session.result.ResultColumn;
import io.polarj.sql.value.type.MySqlTypes;
import org.apache.calcite.rel.type.RelDataType;

/**
 * A column of a row source. {@code origin} identifies its table and column; the names are empty for
 * a computed column.
 */
record Field(String name, RelDataType type, ResultColumn origin) {
  static Field computed(String name, RelDataType type) {
    return new Field(name, type, ResultColumn.of(name, MySqlTypes.columnType(type)));
  }
}
