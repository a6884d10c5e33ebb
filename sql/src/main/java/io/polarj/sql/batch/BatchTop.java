package io.polarj.sql.batch;

import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.batch.pipeline.BatchOperator;
import io.polarj.sql.batch.pipeline.BatchRun;
import io.polarj.sql.batch.pipeline.KeyFilter;
import io.polarj.sql.batch.pipeline.Pipeline;
import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.order.Limits;
import io.polarj.sql.operator.order.RowOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntBinaryOperator;
import java.util.function.LongBinaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * ORDER BY with LIMIT. Workers select the first rows of each batch, and the session's thread those
 * of all. Equal rows keep their order.
 *
 * @param types those of the order's fields
 * @param limits without an offset
 * @param fields the fields to keep, which include the order's
 */
@NullMarked
public record BatchTop(
    BatchOperator input,
    RowOrder order,
    List<ColumnType> types,
    Limits limits,
    int width,
    int[] fields,
    double estimatedRows)
    implements BatchOperator {
  @Override
  public Pipeline open(BatchRun run, List<KeyFilter> filters) {
    long limit = limits.limitRows(run.statement());
    if (limit == 0) {
      return Pipeline.EMPTY;
    }
    int count = Math.clamp(limit, 0, Integer.MAX_VALUE);
    Candidates candidates = new Candidates(count, run);
    run.drain(
        run.open(input, List.of()),
        (batch, worker, memory) -> {
          Batch best =
              (batch.size() > count ? first(batch, count, worker) : batch).kept(fields, memory);
          return () -> candidates.add(best);
        });
    return Pipeline.of(candidates.reduce().kept(fields, run.allocateBuffer()));
  }

  /** The rows that can still be among the first. */
  private final class Candidates {
    private final int count;
    private final BatchRun run;
    private final Allocation memory;
    private final List<Batch> batches = new ArrayList<>();
    private long rows;

    Candidates(int count, BatchRun run) {
      this.count = count;
      this.run = run;
      this.memory = run.allocateBuffer();
    }

    void add(Batch batch) {
      batches.add(batch.kept(fields, memory));
      rows += batch.size();
      if (rows > 2L * count + Batch.MAX_ROWS) {
        Batch best = reduce();
        batches.clear();
        memory.close();
        rows = 0;
        add(best);
      }
    }

    Batch reduce() {
      return first(Batch.concat(batches, width, fields), count, run.local());
    }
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
