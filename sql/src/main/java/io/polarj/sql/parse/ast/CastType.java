package io.polarj.sql.parse.ast;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.value.type.MySqlTypes;
import io.polarj.sql.value.type.WrittenType;
import java.util.Set;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlTypeNameSpec;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.validate.SqlValidator;
import org.apache.calcite.util.Litmus;

/**
 * The type of {@code CAST(x AS type)} and {@code CONVERT(x, type)}; CHAR and BINARY without a
 * length have length -1.
 */
public final class CastType extends SqlTypeNameSpec {
  private static final int MAX_ELEMENT_LENGTH = 512;

  private final ColumnType type;
  private final boolean array;

  private CastType(ColumnType type, boolean array, SqlParserPos pos) {
    super(new SqlIdentifier(type.kind().name(), pos), pos);
    this.type = type;
    this.array = array;
  }

  public static SqlDataTypeSpec spec(ColumnType type, SqlParserPos pos) {
    return new SqlDataTypeSpec(new CastType(type, false, pos), pos);
  }

  /** Whether a cast to the type takes a length and a character set. */
  public static boolean isPlainString(ColumnType type) {
    return MySqlTypes.isString(type)
        && type.kind() != TypeKind.JSON
        && type.kind() != TypeKind.GEOMETRY;
  }

  /** The type of {@code CAST(x AS type ARRAY)}, which only a key part may have. */
  public static SqlDataTypeSpec arrayOf(SqlDataTypeSpec element) {
    ColumnType type = ((CastType) element.getTypeNameSpec()).type;
    boolean string = MySqlTypes.isString(type);
    if (Set.of(TypeKind.JSON, TypeKind.DOUBLE, TypeKind.FLOAT, TypeKind.YEAR, TypeKind.GEOMETRY)
        .contains(type.kind())) {
      throw SqlError.NOT_SUPPORTED_YET.with("CAST-ing data to array of " + type.kind());
    }
    if (string && (type.length() < 0 || type.length() > MAX_ELEMENT_LENGTH)) {
      throw SqlError.NOT_SUPPORTED_YET.with("CAST-ing data to array of char/binary BLOBs");
    }
    if (string
        && !MySqlTypes.isBinary(type)
        && type.collation() != WrittenType.CHARACTERS.cast(null).collation()) {
      throw SqlError.NOT_SUPPORTED_YET.with("specifying charset for multi-valued index");
    }
    SqlParserPos pos = element.getParserPosition();
    return new SqlDataTypeSpec(new CastType(type, true, pos), pos);
  }

  /** The element type if the expression is a cast to an array, and otherwise null. */
  public static ColumnType elementType(SqlNode expression) {
    return expression instanceof SqlCall call
            && call.getKind() == SqlKind.CAST
            && call.<SqlDataTypeSpec>operand(1).getTypeNameSpec() instanceof CastType cast
            && cast.array
        ? cast.type
        : null;
  }

  public static SqlException misplacedArray() {
    return SqlError.NOT_SUPPORTED_YET.with("CAST(... AS ... ARRAY) outside of a functional index");
  }

  public ColumnType type() {
    if (array) {
      throw misplacedArray();
    }
    return type;
  }

  @Override
  public RelDataType deriveType(SqlValidator validator) {
    return MySqlTypes.of(longest(), true);
  }

  /** A string type without a length is treated as having the maximum length. */
  private ColumnType longest() {
    if (type.length() >= 0 || !MySqlTypes.isString(type)) {
      return type;
    }
    return MySqlTypes.isBinary(type)
        ? MySqlTypes.binary(Integer.MAX_VALUE)
        : MySqlTypes.string(Integer.MAX_VALUE, type.collation());
  }

  @Override
  public void unparse(SqlWriter writer, int leftPrec, int rightPrec) {
    writer.keyword(type.kind().name());
  }

  @Override
  public boolean equalsDeep(SqlTypeNameSpec other, Litmus litmus) {
    return (other instanceof CastType that && type.equals(that.type) && array == that.array)
        ? litmus.succeed()
        : litmus.fail("{} != {}", this, other);
  }
}
