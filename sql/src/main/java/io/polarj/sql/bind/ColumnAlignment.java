package io.polarj.sql.bind;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.SetValues;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.value.type.MySqlTypes;

/** Whether values of one type can be used as values of another without conversion. */
final class ColumnAlignment {
  private ColumnAlignment() {}

  static boolean sameClass(ColumnType from, ColumnType to) {
    if (MySqlTypes.isInteger(to)) {
      return MySqlTypes.isInteger(from)
          && MySqlTypes.isUnsigned64(from) == MySqlTypes.isUnsigned64(to);
    }
    if (MySqlTypes.isString(to)) {
      return MySqlTypes.isString(from)
          && (to.kind() == TypeKind.SET || !SetValues.hasEmptyMember(from))
          && MySqlTypes.isBinary(from) == MySqlTypes.isBinary(to)
          && from.collation().characterSet() == to.collation().characterSet();
    }
    return from.kind() == to.kind()
        && (to.kind() != TypeKind.DECIMAL || from.scale() == to.scale());
  }
}
