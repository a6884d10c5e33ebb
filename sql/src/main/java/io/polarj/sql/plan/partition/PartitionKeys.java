package io.polarj.sql.plan.partition;

import io.polarj.engine.api.KeyRange;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.codec.KeyCodec;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexOptions;
import io.polarj.engine.schema.Partitioning.Kind;
import io.polarj.engine.schema.Partitioning.Method;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.TableExpressions;
import io.polarj.sql.bind.validate.BindInputs;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.compile.RexCompiler;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rex.RexNode;

/**
 * What a partitioning method reads of a row: its columns, or the value of its expression. RANGE and
 * LIST compare those values by the key that an index on them would have. Immutable.
 */
public final class PartitionKeys {
  private final List<Integer> columns;
  private final List<ColumnDef> parts;
  private final Expr expression;
  private final KeyCodec codec;

  /** The method's columns must exist, and its expression must have an integer type. */
  public PartitionKeys(TableDef table, Method method, BindInputs session) {
    if (method.expression() == null) {
      expression = null;
      List<Integer> named = columnsOf(table, method);
      // As in MySQL, KEY hashes its columns in the table's order.
      columns = method.kind() == Kind.KEY ? named.stream().sorted().toList() : named;
      parts = columns.stream().map(table.columns()::get).toList();
    } else {
      RexNode bound = TableExpressions.bind(method.expression(), table, session);
      expression = new RexCompiler(null).compile(bound);
      columns = RelOptUtil.InputFinder.bits(bound).toList();
      boolean unsigned = MySqlTypes.columnType(bound.getType()).unsigned();
      parts =
          List.of(
              ColumnDef.of(
                  "value", unsigned ? MySqlTypes.UNSIGNED_BIGINT : MySqlTypes.BIGINT, true));
    }
    List<ColumnDef> stored =
        parts.stream()
            .map(part ->
                ColumnDef.of(
                    part.name(),
                    part.type().withCollation(part.type().collation().current()),
                    true))
            .toList();
    IndexDef index =
        new IndexDef(
            0,
            "PARTITION",
            true,
            true,
            IntStream.range(0, parts.size()).mapToObj(i -> new IndexColumn(i, 0)).toList(),
            IndexOptions.DEFAULT.withExtendedKeys(true));
    codec =
        new KeyCodec(
                new TableDef(0, 0, table.schema(), table.name(), stored, List.of(index), Map.of()),
                index)
            .whole();
  }

  /** KEY () uses the primary key or else the first unique key without NULL. There may be none. */
  public static List<Integer> columnsOf(TableDef table, Method method) {
    if (!method.columns().isEmpty()) {
      return method.columns().stream().map(table::column).toList();
    }
    return table.indexes().stream()
        .filter(index -> index.unique() && !index.columns().isEmpty())
        .map(index -> index.columns().stream().map(IndexColumn::column).sorted().toList())
        .filter(key -> key.stream().noneMatch(column -> table.columns().get(column).nullable()))
        .findFirst()
        .orElse(List.of());
  }

  /** The ordinals of the columns that are read. */
  public List<Integer> columns() {
    return columns;
  }

  /** The definition of each of the {@link #values}. */
  public List<ColumnDef> parts() {
    return parts;
  }

  Object[] values(Object[] row, EvalContext context) {
    if (expression != null) {
      Object value = expression.eval(row, context);
      return new Object[] {value instanceof Number number ? (Object) number.longValue() : null};
    }
    Object[] values = new Object[columns.size()];
    Arrays.setAll(values, i -> row[columns.get(i)]);
    return values;
  }

  /** The key of all values, or the beginning of the keys that have the leading ones. */
  public byte[] key(Object[] values) {
    return codec.prefix(values);
  }

  KeyBounds bounds(KeyRange values) {
    return codec.bounds(values);
  }
}
