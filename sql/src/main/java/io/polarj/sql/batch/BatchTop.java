package io.polarj.sql.batch;

import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.batch.pipeline.BatchOperator;
import io.polarj.sql.batch.pipeline.BatchRun;
import io.polarj.sql.batch.pipeline.KeyFilter;
import io.polarj.sql.batch.pipeline.Pipeline;
import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.order.Limits;
import io.polarj.sql.operator.order.RowOrder;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntBinaryOperator;
import java.util.function.LongBinaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The first rows of each batch, for the sort of an ORDER BY with LIMIT. Equal rows keep their
 * order.
 *
 * @param types those of the order's fields
 * @param limits without an offset
 */
@NullMarked
public record BatchTop(
    BatchOperator input,
    RowOrder order,
    List<ColumnType> types,
    Limits limits,
    double estimatedRows)
    implements BatchOperator {

  @Override
  public Pipeline open(BatchRun run, List<KeyFilter> filters) {
    long limit = limits.limitRows(run.statement());
    return run.open(input, List.of())
        .map((batch, worker) ->
            batch.size() > limit ? first(batch, (int) limit, worker.execution()) : batch);
  }

  private Batch first(Batch batch, int count, Execution context) {
    IntBinaryOperator[] keys = new IntBinaryOperator[types.size()];
    Arrays.setAll(keys, key -> comparator(batch, key, context));
    IntBinaryOperator ascending =
        (a, b) -> {
          for (int key = 0; key < keys.length; key++) {
            int result = keys[key].applyAsInt(a, b);
            if (result != 0) {
              return order.descending()[key] ? -result : result;
            }
          }
          return a - b;
        };
    return batch.take(RowHeap.lowest(batch.size(), count, ascending, context::checkInterrupted));
  }

  private IntBinaryOperator comparator(Batch batch, int key, Execution context) {
    Vector vector = batch.field(order.fields()[key]);
    LongBinaryOperator numeric = vector.order(types.get(key));
    if (numeric == null) {
      @Nullable Object[] values = vector.boxed();
      return (a, b) -> {
        context.checkInterruptedIfLong(values[a]);
        return order.orders()[key].compare(values[a], values[b]);
      };
    }
    long[] numbers = vector.numbers();
    return (a, b) ->
        (numbers[a] == Vector.NULL || numbers[b] == Vector.NULL)
            ? Boolean.compare(numbers[a] != Vector.NULL, numbers[b] != Vector.NULL)
            : (int) numeric.applyAsLong(numbers[a], numbers[b]);
  }

  @Override
  public String label() {
    return "Top rows";
  }

  @Override
  public List<BatchOperator> inputs() {
    return List.of(input);
  }
}
