package io.polarj.sql.exec.ddl;

import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.bind.TableExpressions;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.List;

/** The sizes that MySQL counts towards its limits on rows and keys. PolarJ's own sizes differ. */
public final class StorageSizes {
  private static final int MAX_ROW_BYTES = 65535;

  /** A row holds only the length of a large value and a pointer to it. */
  private static final int POINTER_BYTES = 8;

  private StorageSizes() {}

  static void requireRowFits(List<ColumnDef> columns) {
    long bytes = 0;
    for (ColumnDef column : columns) {
      ColumnType type = column.type();
      if (isVarying(type) && valueBytes(type) > MAX_ROW_BYTES) {
        throw SqlError.TOO_BIG_FIELDLENGTH.with(
            column.name(), MAX_ROW_BYTES / characterBytes(type));
      }
      bytes += valueBytes(type) + lengthBytes(type);
    }
    long nullBytes = Math.ceilDiv(columns.stream().filter(ColumnDef::nullable).count(), Byte.SIZE);
    if (bytes + nullBytes > MAX_ROW_BYTES) {
      throw SqlError.TOO_BIG_ROWSIZE.with(MAX_ROW_BYTES);
    }
  }

  /** The size of the length that precedes a VARCHAR or VARBINARY value. */
  static int lengthBytes(ColumnType type) {
    return !isVarying(type) ? 0 : valueBytes(type) < 256 ? 1 : 2;
  }

  /** {@code prefix} is 0 for the whole column. */
  static long keyBytes(ColumnType type, int prefix) {
    return prefix > 0 ? prefix * characterBytes(type) : valueBytes(type);
  }

  /** The key_len of EXPLAIN, which includes two bytes for a length and one for NULL. */
  public static long searchKeyBytes(TableDef table, List<IndexColumn> parts) {
    long bytes = 0;
    for (IndexColumn part : parts) {
      ColumnDef column = table.columns().get(part.column());
      ColumnType type =
          column.multiValued()
              ? TableExpressions.elementType(column.generation().sql())
              : column.type();
      bytes += keyBytes(type, part.prefixLength());
      bytes += (isVarying(type) || MySqlTypes.isLarge(type) ? 2 : 0) + (column.nullable() ? 1 : 0);
    }
    return bytes;
  }

  static boolean isVarying(ColumnType type) {
    return type.kind() == TypeKind.VARCHAR || type.kind() == TypeKind.VARBINARY;
  }

  static long characterBytes(ColumnType type) {
    return type.collation().characterSet().maxBytes();
  }

  static long valueBytes(ColumnType type) {
    return switch (type.kind()) {
      case TINYINT, YEAR -> 1;
      case SMALLINT -> 2;
      case MEDIUMINT, DATE -> 3;
      case INT, FLOAT -> 4;
      case BIGINT, DOUBLE -> 8;
      case DECIMAL -> digitBytes(type.length() - type.scale()) + digitBytes(type.scale());
      case BIT -> Math.ceilDiv(type.length(), Byte.SIZE);
      case TIME -> 3 + digitBytes(type.scale());
      case TIMESTAMP -> 4 + digitBytes(type.scale());
      case DATETIME -> 5 + digitBytes(type.scale());
      case ENUM -> type.members().size() < 256 ? 1 : 2;
      case SET -> type.members().size() > 32 ? 8 : Math.ceilDiv(type.members().size(), Byte.SIZE);
      case CHAR, VARCHAR -> type.length() * characterBytes(type);
      case BINARY, VARBINARY -> type.length();
      case TINYTEXT, TINYBLOB -> 1 + POINTER_BYTES;
      case TEXT, BLOB -> 2 + POINTER_BYTES;
      case MEDIUMTEXT, MEDIUMBLOB -> 3 + POINTER_BYTES;
      case LONGTEXT, LONGBLOB, JSON, GEOMETRY, VECTOR -> 4 + POINTER_BYTES;
    };
  }

  /** Nine digits take four bytes, and the remaining digits one byte per pair. */
  private static int digitBytes(int digits) {
    return digits / 9 * 4 + Math.ceilDiv(digits % 9, 2);
  }
}
