package io.polarj.sql.exec.ddl;

import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.Partition;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.Partitioning.Kind;
import io.polarj.engine.schema.Partitioning.Method;
import io.polarj.engine.schema.Partitioning.Value;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.bind.validate.BindInputs;
import io.polarj.sql.catalog.text.TypeText;
import io.polarj.sql.error.PartitionError;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.Temporals;
import io.polarj.sql.expr.ValueText;
import io.polarj.sql.expr.Values;
import io.polarj.sql.expr.compile.RexCompiler;
import io.polarj.sql.expr.convert.StoreConversion;
import io.polarj.sql.lex.Lexer;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.lex.Token;
import io.polarj.sql.lex.TokenKind;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.parse.ast.PartitionClause;
import io.polarj.sql.plan.partition.PartitionKeys;
import io.polarj.sql.session.Session;
import io.polarj.sql.value.type.MySqlTypes;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;

/** Evaluates and validates VALUES LESS THAN and VALUES IN. */
final class PartitionValues {
  private static final String NULL = "NULL";
  private static final Pattern SMALL_INTEGER = Pattern.compile("-?[0-9]{1,18}");

  private static final Pattern PLAIN_STRING = Pattern.compile("'[^'\\\\]*'");

  private record Constant(Object value, ColumnType type) {}

  private final TableDef table;
  private final Method method;
  private final Session session;
  private final PartitionKeys keys;

  PartitionValues(TableDef table, Method method, Session session) {
    this.table = table;
    this.method = method;
    this.session = session;
    keys = new PartitionKeys(table, method, BindInputs.of(session));
  }

  /** Requires the form of VALUES that the method needs. */
  static void requireForm(Method method, PartitionClause.Definition definition) {
    Kind written = definition.kind();
    if (written == null && method.kind().hasValues()) {
      throw PartitionError.PARTITION_REQUIRES_VALUES.with(method.kind(), keyword(method.kind()));
    }
    if (written != null && written != method.kind()) {
      throw PartitionError.PARTITION_WRONG_VALUES.with(written, keyword(written));
    }
  }

  private static String keyword(Kind kind) {
    return kind == Kind.RANGE ? "LESS THAN" : "IN";
  }

  List<Value> of(String partition, List<List<String>> written) {
    List<Value> values =
        new ArrayList<>(written.stream().map(each -> value(partition, each)).toList());
    if (method.expression() != null) {
      values.sort(Comparator.comparing(value -> !value.literals().contains(NULL)));
    }
    return values;
  }

  private Value value(String partition, List<String> written) {
    if (written.size() != keys.parts().size()) {
      throw method.expression() != null && method.kind() == Kind.RANGE
          ? PartitionError.TOO_MANY_VALUES.with(method.kind())
          : PartitionError.PARTITION_COLUMN_LIST.with();
    }
    List<String> literals = new ArrayList<>();
    Object[] values = new Object[written.size()];
    for (int i = 0; i < values.length; i++) {
      if (written.get(i).equals(PartitionClause.MAXVALUE)) {
        if (method.kind() == Kind.LIST) {
          throw PartitionError.MAXVALUE_IN_VALUES_IN.with();
        }
        literals.add(PartitionClause.MAXVALUE);
        continue;
      }
      Constant constant = evaluate(written.get(i));
      ColumnDef part = keys.parts().get(i);
      if (constant.value == null && method.kind() == Kind.RANGE) {
        throw PartitionError.NULL_IN_VALUES_LESS_THAN.with();
      }
      if (constant.value != null) {
        values[i] =
            method.expression() != null
                ? integer(constant, part, partition)
                : converted(constant, part);
      }
      literals.add(literal(constant, part.type()));
    }
    int unbounded = literals.indexOf(PartitionClause.MAXVALUE);
    byte[] key =
        unbounded < 0
            ? keys.key(values)
            : KeyBounds.after(keys.key(Arrays.copyOf(values, unbounded)));
    return new Value(literals, key == null ? null : HexFormat.of().formatHex(key));
  }

  /** A table can have thousands of values, so plain literals skip the binder. */
  private Constant evaluate(String sql) {
    if (PLAIN_STRING.matcher(sql).matches()) {
      return new Constant(sql.substring(1, sql.length() - 1), ColumnType.varchar(sql.length()));
    }
    if (SMALL_INTEGER.matcher(sql).matches()) {
      return new Constant(Long.valueOf(sql), MySqlTypes.BIGINT);
    }
    if (Lexer.tokens(sql, LexerOptions.DEFAULT).stream()
        .map(Token::kind)
        .anyMatch(kind -> kind == TokenKind.USER_VARIABLE || kind == TokenKind.SYSTEM_VARIABLE)) {
      throw SqlError.PARSE.with(PartitionError.WRONG_EXPR_IN_PARTITION_FUNC.pattern());
    }
    RexNode bound = new PartitionFunctions(table, session).bind(sql);
    if (RexUtil.containsInputRef(bound) || RexUtil.SubQueryFinder.find(bound) != null) {
      throw PartitionError.WRONG_EXPR_IN_PARTITION_FUNC.with();
    }
    Object value =
        new RexCompiler(null).compile(bound).eval(Execution.NO_ROW, new EvalContext(null, session));
    return new Constant(value, MySqlTypes.columnType(bound.getType()));
  }

  private static Long integer(Constant constant, ColumnDef part, String partition) {
    if (!MySqlTypes.isInteger(constant.type)) {
      throw PartitionError.VALUES_IS_NOT_INT_TYPE.with(partition);
    }
    BigInteger number = new BigInteger(ValueText.of(constant.value, constant.type));
    if (part.type().unsigned() ? number.signum() < 0 : number.bitLength() >= Long.SIZE) {
      throw PartitionError.PARTITION_CONST_DOMAIN.with();
    }
    return number.longValue();
  }

  /** The conversion must lose nothing, whatever the session's sql_mode. */
  private Object converted(Constant constant, ColumnDef column) {
    if (MySqlTypes.isInteger(column.type())
        ? !MySqlTypes.isInteger(constant.type)
        : MySqlTypes.isNumeric(constant.type)) {
      throw PartitionError.WRONG_TYPE_COLUMN_VALUE.with();
    }
    if (MySqlTypes.hasDate(column.type())
        && constant.value instanceof String text
        && text.matches("0000-00-00( 00:00:00)?")) {
      return column.type().kind() == TypeKind.DATE ? Temporals.ZERO.toLocalDate() : Temporals.ZERO;
    }
    Object value =
        constant.value instanceof Long bits && constant.type.unsigned()
            ? Values.unsigned(bits)
            : constant.value;
    try {
      return session
          .variables()
          .withBuiltInDefaults(() -> StoreConversion.toColumn(value, column, session, 1, false));
    } catch (SqlException e) {
      throw new SqlException(
          PartitionError.WRONG_TYPE_COLUMN_VALUE,
          PartitionError.WRONG_TYPE_COLUMN_VALUE.pattern(),
          e);
    }
  }

  private static String literal(Constant constant, ColumnType column) {
    if (constant.value == null) {
      return NULL;
    }
    if (constant.value instanceof byte[] || MySqlTypes.isBinary(column)) {
      byte[] bytes =
          constant.value instanceof byte[] given
              ? given
              : ValueText.of(constant.value, constant.type).getBytes(StandardCharsets.UTF_8);
      return bytes.length == 0
          ? "''"
          : "_binary 0x" + HexFormat.of().withUpperCase().formatHex(bytes);
    }
    String text = ValueText.of(constant.value, constant.type);
    return MySqlTypes.isInteger(column) ? text : TypeText.quote(text);
  }

  /** Requires ascending bounds, or lists without a common value. */
  static void requireDisjoint(Partitioning partitioning) {
    Set<String> listed = new HashSet<>();
    Value previous = null;
    for (Partition partition : partitioning.partitions()) {
      for (Value value : partition.values()) {
        if (partitioning.method().kind() == Kind.LIST && !listed.add(value.key())) {
          throw PartitionError.MULTIPLE_DEF_CONST_IN_LIST_PART.with();
        }
        if (partitioning.method().kind() == Kind.RANGE
            && previous != null
            && compare(previous, value) >= 0) {
          throw previous.key() == null && partitioning.method().expression() != null
              ? PartitionError.PARTITION_MAXVALUE.with()
              : PartitionError.RANGE_NOT_INCREASING.with();
        }
        previous = value;
      }
    }
  }

  static int compare(Value bound, Value other) {
    return Comparator.nullsLast(Comparator.<String>naturalOrder())
        .compare(bound.key(), other.key());
  }
}
