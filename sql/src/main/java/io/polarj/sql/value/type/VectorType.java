package io.polarj.sql.value.type;

import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.VectorError;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** VECTOR(N). As in MySQL, N is a maximum, and expressions see a binary string. */
@NullMarked
public final class VectorType {
  public static final int MAX_DIMENSIONS = 16_383;
  public static final ColumnType LARGEST = of(MAX_DIMENSIONS);
  static final int DEFAULT_DIMENSIONS = 2048;

  private VectorType() {}

  private static ColumnType of(int dimensions) {
    return new ColumnType(
        TypeKind.VECTOR, false, dimensions * Float.BYTES, 0, Collation.BINARY, List.of());
  }

  static ColumnType ofColumn(String column, int dimensions) {
    if (dimensions == 0) {
      throw SqlError.WRONG_FIELD_SPEC.with(column);
    }
    if (dimensions > MAX_DIMENSIONS) {
      throw VectorError.TOO_MANY_DIMENSIONS.with(
          (long) dimensions * Float.BYTES, dimensions, LARGEST.length(), MAX_DIMENSIONS, column);
    }
    return of(dimensions);
  }

  public static int dimensions(ColumnType type) {
    return type.length() / Float.BYTES;
  }
}
