package io.polarj.sql.bind;

import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.bind.validate.Expressions;
import io.polarj.sql.metadata.program.ProgramOperator;
import io.polarj.sql.metadata.variable.VariableReference;
import io.polarj.sql.parse.ast.MySqlOperators;
import io.polarj.sql.value.type.MySqlTypes;
import io.polarj.sql.value.type.ResultColumn;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.NullMarked;

/**
 * The flags of a {@link ResultColumn} that depend on where its values come from. They describe a
 * result to clients, and no plan relies on them.
 */
@NullMarked
final class ColumnFlags {
  /** The functions that have a value for any arguments. */
  private static final Set<String> NEVER_NULL = Set.of("COERCIBILITY", "FIELD", "INTERVAL");

  /** The operators and functions that are NULL only if an argument is. */
  private static final Set<String> NULL_ONLY_FOR_NULL =
      Set.of(
          """
          + - * & | ^ ~ << >> = <> < <= > >= AND OR XOR NOT IN LIKE COLLATE @:=
          ABS ASCII BIT_COUNT BIT_LENGTH CEIL CEILING CHARACTER_LENGTH CHAR_LENGTH CONNECTION_ID
          CRC32 CURDATE CURRENT_DATE CURRENT_TIME CURRENT_TIMESTAMP CURTIME DEGREES FIND_IN_SET
          FLOOR FOUND_ROWS GREATEST GTID_SUBSET INSTR IS_IPV4 IS_IPV4_COMPAT IS_IPV4_MAPPED IS_IPV6
          JSON_OVERLAPS JSON_SCHEMA_VALID JSON_STORAGE_FREE LAST_INSERT_ID LEAST LENGTH LOCALTIME
          LOCALTIMESTAMP LOCATE MAKE_SET NOW OCTET_LENGTH ORD PERIOD_ADD PERIOD_DIFF PI RADIANS RAND
          REGEXP_INSTR REGEXP_LIKE RELEASE_ALL_LOCKS ROUND ROW_COUNT SIGN SLEEP STRCMP SYSDATE
          TRUNCATE UNCOMPRESSED_LENGTH UNIX_TIMESTAMP UTC_DATE UTC_TIME UTC_TIMESTAMP UUID_SHORT
          VERSION\
          """
              .split("\\s"));

  private ColumnFlags() {}

  /** The flags of each column of a table. */
  static int[] of(TableDef table) {
    int[] flags = table.columns().stream().mapToInt(ColumnFlags::declared).toArray();
    boolean hasPrimary = false; // The primary key comes first. A hidden one has no columns.
    for (IndexDef index : table.indexes()) {
      boolean primary = index.primary() || (!hasPrimary && canBePrimary(index, table));
      hasPrimary |= primary && !index.columns().isEmpty();
      for (int i = 0; i < index.columns().size(); i++) {
        int role =
            primary
                ? ResultColumn.PRIMARY_KEY
                : index.unique() && index.columns().size() == 1
                    ? ResultColumn.UNIQUE_KEY
                    : i == 0 ? ResultColumn.MULTIPLE_KEY : 0;
        flags[index.columns().get(i).column()] |= role | ResultColumn.PART_OF_KEY;
      }
    }
    return flags;
  }

  /** MySQL makes the first such index the primary key of a table that declares none. */
  private static boolean canBePrimary(IndexDef index, TableDef table) {
    return index.unique()
        && index.columns().stream()
            .allMatch(
                part -> part.prefixLength() == 0 && !table.columns().get(part.column()).nullable());
  }

  private static int declared(ColumnDef column) {
    if (column.autoIncrement()) {
      return ResultColumn.AUTO_INCREMENT;
    }
    String defaultSql = column.defaultSql();
    int flags = !column.nullable() && defaultSql == null ? ResultColumn.NO_DEFAULT : 0;
    if (column.type().kind() == TypeKind.TIMESTAMP) {
      if (column.onUpdateNow()) {
        flags |= ResultColumn.TIMESTAMP | ResultColumn.ON_UPDATE_NOW;
      } else if (defaultSql != null && defaultSql.startsWith("CURRENT_TIMESTAMP")) {
        flags |= ResultColumn.TIMESTAMP;
      }
    }
    return flags;
  }

  /** The flags of a select item that is not a column. */
  static int of(SqlNode written, RexNode bound) {
    if (written instanceof SqlCall call
        && (call.getOperator() instanceof ProgramOperator
            || call.getOperator() == MySqlOperators.DEFAULT_OF)) {
      return 0; // MySQL describes these values as columns of their declared types.
    }
    return ResultColumn.EXPRESSION
        | (neverNull(bound) ? ResultColumn.NEVER_NULL : 0)
        | (isExtremeOfColumn(written) ? ResultColumn.KEEPS_TYPE : 0)
        | (isUnsignedVariable(written) ? ResultColumn.UNSIGNED : 0);
  }

  /** The flags of a column after it has passed through a temporary table. */
  static int materialized(int flags) {
    return flags & (ResultColumn.NEVER_NULL | ResultColumn.NO_DEFAULT);
  }

  private static boolean isExtremeOfColumn(SqlNode expression) {
    String function = Expressions.function(expression);
    return ("MIN".equals(function) || "MAX".equals(function))
        && ((SqlCall) expression).operand(0) instanceof SqlIdentifier;
  }

  private static boolean isUnsignedVariable(SqlNode expression) {
    return expression instanceof SqlCall call
        && call.getOperator().getName().equals("@@")
        && VariableReference.parse(Expressions.text(call.operand(0))).variable().initial()
            instanceof Long initial
        && initial >= 0;
  }

  private static boolean neverNull(RexNode value) {
    if (!value.getType().isNullable()) {
      return true;
    }
    if (!(value instanceof RexCall call) || call instanceof RexSubQuery) {
      return false;
    }
    List<RexNode> operands = call.getOperands();
    String name = call.getOperator().getName();
    return switch (call.getKind()) {
      case COALESCE -> operands.stream().anyMatch(ColumnFlags::neverNull);
      case CASE ->
          IntStream.range(0, operands.size())
              .filter(i -> i % 2 == 1 || i == operands.size() - 1)
              .allMatch(i -> neverNull(operands.get(i)));
      case CAST -> castsEveryValue(call) && neverNull(operands.getFirst());
      default ->
          NEVER_NULL.contains(name)
              || (NULL_ONLY_FOR_NULL.contains(name)
                  && operands.stream().allMatch(ColumnFlags::neverNull));
    };
  }

  private static boolean castsEveryValue(RexCall cast) {
    ColumnType target = MySqlTypes.columnType(cast.getType());
    return MySqlTypes.isNumeric(target) && target.kind() != TypeKind.YEAR;
  }
}
