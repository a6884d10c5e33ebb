package io.polarj.sql.operator;

import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.Row;
import io.polarj.sql.expr.EvalContext;
import java.util.List;

/**
 * How an execution finds the ranges of an index to read. Its expressions see the outer row of a
 * join (or none), parameters and the outer rows of a subquery. Immutable.
 */
public interface KeyPlan {
  /** Reads single entries of the scanned index. */
  interface IndexProbe {
    /** The first row of the range in that direction, or null. */
    Row first(KeyRange range, boolean reverse);
  }

  /** For a plan that names one whole key of a unique index: that key, or null if none matches. */
  default Object[] point(Object[] outer, EvalContext context) {
    List<KeyRange> ranges = ranges(outer, context);
    return ranges.isEmpty() ? null : ranges.getFirst().low();
  }

  /** Disjoint ranges in index order that hold all matching rows, found without reading any. */
  List<KeyRange> ranges(Object[] outer, EvalContext context);

  /** The ranges to read, in the order of the scan. */
  default KeyRanges open(Object[] outer, Execution execution, boolean reverse, IndexProbe probe) {
    return KeyRanges.of(ranges(outer, execution), reverse);
  }
}
