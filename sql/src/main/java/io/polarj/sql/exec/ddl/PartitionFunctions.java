package io.polarj.sql.exec.ddl;

import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.Partitioning.Kind;
import io.polarj.engine.schema.Partitioning.Method;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.bind.TableExpressions;
import io.polarj.sql.bind.validate.BindInputs;
import io.polarj.sql.error.PartitionError;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.lex.Lexer;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.lex.Token;
import io.polarj.sql.plan.partition.PartitionKeys;
import io.polarj.sql.session.Session;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;

/** MySQL's rules for the expression or the columns of a partitioning method. */
record PartitionFunctions(TableDef table, Session session) {
  private static final int MAX_COLUMNS = 16;

  private static final Set<TypeKind> DATES = Set.of(TypeKind.DATE, TypeKind.DATETIME);
  private static final Set<TypeKind> TIMES = Set.of(TypeKind.TIME, TypeKind.DATETIME);
  private static final Set<String> ARITHMETIC =
      Set.of("+", "-", "*", "%", "(", ")", ",", "DIV", "MOD", "NULL", "TRUE", "FALSE", "FROM");

  /** Returns the method with its canonical expression or column names. */
  Method checked(Method method) {
    return method.expression() == null
        ? method.withFunction(null, checkedColumns(method))
        : method.withFunction(checkedExpression(method.expression()), List.of());
  }

  private List<String> checkedColumns(Method method) {
    List<Integer> ordinals = PartitionKeys.columnsOf(table, method);
    if (ordinals.size() > MAX_COLUMNS) {
      throw PartitionError.TOO_MANY_PARTITION_FUNC_FIELDS.with("list of partition fields");
    }
    if (ordinals.isEmpty() || ordinals.contains(-1)) {
      throw PartitionError.FIELD_NOT_FOUND_PART.with();
    }
    List<String> names = new ArrayList<>();
    long bytes = 0;
    for (int ordinal : ordinals) {
      ColumnDef column = table.columns().get(ordinal);
      if (names.contains(column.name())) {
        throw PartitionError.SAME_NAME_PARTITION_FIELD.with(column.name());
      }
      if (MySqlTypes.isLarge(column.type())) {
        throw PartitionError.BLOB_FIELD_IN_PART_FUNC.with();
      }
      if (method.kind() != Kind.KEY && !isComparable(column.type())) {
        throw PartitionError.FIELD_TYPE_NOT_ALLOWED_AS_PARTITION_FIELD.with(column.name());
      }
      names.add(column.name());
      bytes += StorageSizes.keyBytes(column.type(), 0);
    }
    if (bytes > TableDefinition.MAX_KEY_BYTES) {
      throw PartitionError.PARTITION_FIELDS_TOO_LONG.with();
    }
    return method.columns().isEmpty() ? List.of() : names;
  }

  private static boolean isComparable(ColumnType type) {
    return switch (type.kind()) {
      case TINYINT,
          SMALLINT,
          MEDIUMINT,
          INT,
          BIGINT,
          DATE,
          TIME,
          DATETIME,
          CHAR,
          VARCHAR,
          BINARY,
          VARBINARY ->
          true;
      default -> false;
    };
  }

  private String checkedExpression(String sql) {
    List<Token> written = Lexer.tokens(sql, LexerOptions.DEFAULT);
    for (int i = 0; i + 1 < written.size(); i++) {
      if (!isAllowed(written, i)) {
        throw PartitionError.PARTITION_FUNCTION_IS_NOT_ALLOWED.with();
      }
    }
    RexNode bound = bind(sql);
    List<Integer> columns = RelOptUtil.InputFinder.bits(bound).toList();
    if (columns.isEmpty() || !argumentsHaveTheirTypes(written)) {
      throw PartitionError.WRONG_EXPR_IN_PARTITION_FUNC.with();
    }
    if (!MySqlTypes.isInteger(MySqlTypes.columnType(bound.getType()))) {
      throw bound instanceof RexInputRef
          ? PartitionError.FIELD_TYPE_NOT_ALLOWED_AS_PARTITION_FIELD.with(
              table.columns().get(columns.getFirst()).name())
          : PartitionError.PARTITION_FUNC_NOT_ALLOWED.with("PARTITION");
    }
    if (columns.stream()
        .anyMatch(column -> MySqlTypes.isText(table.columns().get(column).type().kind()))) {
      throw PartitionError.PARTITION_FUNCTION_IS_NOT_ALLOWED.with();
    }
    String canonical = new ColumnExpressions(table, session).canonical("(" + sql + ")");
    return canonical.substring(1, canonical.length() - 1);
  }

  RexNode bind(String sql) {
    try {
      return TableExpressions.bind(sql, table, BindInputs.of(session));
    } catch (SqlException e) {
      throw e.error() == SqlError.BAD_FIELD
          ? new SqlException(
              e.error(), e.getMessage().replace("in 'field list'", "in 'partition function'"), e)
          : e;
    }
  }

  private static boolean isAllowed(List<Token> tokens, int at) {
    Token token = tokens.get(at);
    return switch (token.kind()) {
      case OPERATOR -> ARITHMETIC.contains(token.text());
      case WORD ->
          ARITHMETIC.contains(token.upper())
              || (tokens.get(at + 1).isOperator("(")
                  ? argumentTypes(tokens, at) != null
                  : token.isName() || tokens.get(at + 1).is("FROM"));
      case USER_VARIABLE, SYSTEM_VARIABLE -> false;
      default -> true;
    };
  }

  /** The types of which a call needs a column; empty for any, and null for a forbidden function. */
  private static Set<TypeKind> argumentTypes(List<Token> tokens, int call) {
    return switch (tokens.get(call).upper()) {
      case "ABS", "CEIL", "CEILING", "FLOOR" -> Set.of();
      case "DATEDIFF",
          "DAY",
          "DAYOFMONTH",
          "DAYOFWEEK",
          "DAYOFYEAR",
          "MONTH",
          "QUARTER",
          "TO_DAYS",
          "TO_SECONDS",
          "WEEKDAY",
          "YEAR",
          "YEARWEEK" ->
          DATES;
      case "HOUR", "MINUTE", "SECOND", "MICROSECOND", "TIME_TO_SEC" -> TIMES;
      case "UNIX_TIMESTAMP" -> Set.of(TypeKind.TIMESTAMP);
      case "EXTRACT" -> extractedFrom(tokens.get(call + 2).upper());
      default -> null;
    };
  }

  /** The week depends on a variable, so no column suits it. */
  private static Set<TypeKind> extractedFrom(String unit) {
    return switch (unit) {
      case "WEEK" -> Set.of(TypeKind.JSON);
      case "YEAR", "YEAR_MONTH", "QUARTER", "MONTH", "DAY" -> DATES;
      default -> unit.startsWith("DAY_") ? Set.of(TypeKind.DATETIME) : TIMES;
    };
  }

  /** Otherwise the result could depend on the session's time zone. */
  private boolean argumentsHaveTheirTypes(List<Token> tokens) {
    Set<Integer> instants = new HashSet<>();
    for (int i = 0; i + 1 < tokens.size(); i++) {
      Set<TypeKind> needed = tokens.get(i + 1).isOperator("(") ? argumentTypes(tokens, i) : null;
      if (needed != null && !needed.isEmpty()) {
        List<Integer> suitable =
            columnArguments(tokens, i).stream()
                .filter(at -> needed.contains(kindOf(tokens.get(at))))
                .toList();
        if (suitable.isEmpty()) {
          return false;
        }
        instants.addAll(suitable);
      } else if (tokens.size() > 2
          && kindOf(tokens.get(i)) == TypeKind.TIMESTAMP
          && !instants.contains(i)) {
        return false;
      }
    }
    return true;
  }

  /** The positions of the columns within a call, other than those in nested calls. */
  private List<Integer> columnArguments(List<Token> tokens, int call) {
    List<Integer> positions = new ArrayList<>();
    for (int i = call + 2, depth = 1; depth > 0; i++) {
      depth += tokens.get(i).isOperator("(") ? 1 : tokens.get(i).isOperator(")") ? -1 : 0;
      if (depth == 1 && kindOf(tokens.get(i)) != null) {
        positions.add(i);
      }
    }
    return positions;
  }

  /** The type of the column that a token names, or null. */
  private TypeKind kindOf(Token token) {
    int column = token.isName() ? table.column(token.text()) : -1;
    return column < 0 ? null : table.columns().get(column).type().kind();
  }
}
