package io.polarj.sql.bind;

import io.polarj.engine.schema.CharacterSet;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.expr.function.MySqlFunction;
import io.polarj.sql.value.type.MySqlType;
import io.polarj.sql.value.type.MySqlTypes;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.avatica.util.ByteString;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.util.NlsString;

/** Builds literals and calls with MySQL types. */
final class MySqlRexBuilder extends RexBuilder {
  private final List<RexNode> narrowedConstants = new ArrayList<>();

  MySqlRexBuilder(RelDataTypeFactory types) {
    super(types);
  }

  RexNode constant(Object value) {
    return constant(value, MySqlTypes.ofConstant(value, typeFactory));
  }

  RexNode constant(Object value, RelDataType type) {
    return switch (value) {
      case null -> makeNullLiteral(type);
      case Boolean bool -> makeLiteral(bool, type, SqlTypeName.BOOLEAN);
      case Long number -> makeLiteral(BigDecimal.valueOf(number), type, SqlTypeName.DECIMAL);
      case BigDecimal number -> makeLiteral(number, type, SqlTypeName.DECIMAL);
      case Double number -> makeLiteral(number, type, SqlTypeName.DOUBLE);
      case byte[] bytes -> makeLiteral(new ByteString(bytes), type, SqlTypeName.BINARY);
      default ->
          makeLiteral(
              new NlsString((String) value, "UTF-8", type.getCollation()), type, SqlTypeName.CHAR);
    };
  }

  RexNode call(ColumnType type, SqlOperator operator, RexNode... operands) {
    return makeCall(MySqlTypes.of(type, true), operator, List.of(operands));
  }

  /** Builds a boolean call, which is nullable only if an operand is. */
  RexNode truth(SqlOperator operator, List<RexNode> operands) {
    boolean nullable = operands.stream().anyMatch(o -> o.getType().isNullable());
    // Calcite requires that an AND has no AND operand, and an OR no OR.
    boolean connective = operator.getKind() == SqlKind.AND || operator.getKind() == SqlKind.OR;
    return makeCall(
        MySqlType.truth(nullable),
        operator,
        connective ? List.copyOf(RexUtil.flatten(operands, operator)) : operands);
  }

  RexNode truth(SqlOperator operator, RexNode... operands) {
    return truth(operator, List.of(operands));
  }

  /** An implicit conversion to a type that several expressions share. */
  RexNode coerce(RexNode value, ColumnType type) {
    if (MySqlTypes.isText(type.kind())) {
      noteConversion(value, type);
      return call(type, MySqlFunction.COLLATE, value);
    }
    return type.kind() == TypeKind.DECIMAL
        ? call(type, MySqlFunction.AS_DECIMAL, value)
        : cast(value, type.kind() == TypeKind.FLOAT ? MySqlTypes.DOUBLE : type);
  }

  /** Like {@link #cast}, except that text must convert without loss. */
  RexNode align(RexNode value, ColumnType type) {
    boolean text = MySqlTypes.isText(MySqlTypes.columnType(value.getType()).kind());
    return text && MySqlTypes.isText(type.kind()) ? coerce(value, type) : cast(value, type);
  }

  /** Adds an implicit conversion to the {@link #narrowedConstants} if it is one. */
  void noteConversion(RexNode value, ColumnType type) {
    if ((value instanceof RexLiteral || value instanceof RexDynamicParam)
        && MySqlTypes.isText(MySqlTypes.columnType(value.getType()).kind())
        && MySqlTypes.isText(type.kind())
        && type.collation().characterSet() != CharacterSet.UTF8MB4) {
      narrowedConstants.add(call(type, MySqlFunction.COLLATE, value));
    }
  }

  /** The conversions of constants so far whose character set may lack one of the characters. */
  List<RexNode> narrowedConstants() {
    return List.copyOf(narrowedConstants);
  }

  RexNode cast(RexNode value, ColumnType type) {
    return makeCall(MySqlTypes.of(type, true), SqlStdOperatorTable.CAST, List.of(value));
  }
}
