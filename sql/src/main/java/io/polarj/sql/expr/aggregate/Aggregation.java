package io.polarj.sql.expr.aggregate;

import io.polarj.engine.schema.ColumnType;
import java.util.List;
import java.util.function.Supplier;

/**
 * A compiled aggregate call, which supplies one accumulator per group.
 *
 * @param distinctTypes with DISTINCT, the types of the arguments, else empty. The caller must then
 *     add each combination of arguments only once.
 * @param stateBytes the most memory that an accumulator needs, or {@link #UNBOUNDED}
 * @param mergeable whether merging the accumulators of consecutive parts of the input gives exactly
 *     the result of a single one
 */
public record Aggregation(
    Supplier<Accumulator> maker, List<ColumnType> distinctTypes, long stateBytes, boolean mergeable)
    implements Supplier<Accumulator> {
  /** The state grows with the rows, or holds a value of any size. */
  public static final long UNBOUNDED = Integer.MAX_VALUE;

  @Override
  public Accumulator get() {
    return maker.get();
  }
}
