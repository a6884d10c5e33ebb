package io.polarj.sql.batch.join;

import io.polarj.sql.batch.kernel.Kernel;
import io.polarj.sql.batch.vector.Form;
import io.polarj.sql.operator.order.ValueOrder;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An equality between the two sides of a hash join.
 *
 * @param form that of both sides' values if equal values have equal numbers, and otherwise null
 */
@NullMarked
public record JoinKey(Side probe, Side build, ValueOrder order, @Nullable Form form) {
  /** {@code field} is the one whose numbers are the key's, or -1. */
  public record Side(Kernel value, int field) {}
}
