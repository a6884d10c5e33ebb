package io.polarj.sql.operator;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** A physical operator on rows or on batches, as EXPLAIN shows it. */
@NullMarked
public interface Operator {
  String NEVER_EXECUTED = "(never executed)";

  String label();

  List<? extends Operator> inputs();

  /** The planner's estimate of the row count. */
  double estimatedRows();

  /** The inputs that a tree of the plan shows. */
  default List<? extends Operator> shownInputs() {
    return inputs();
  }

  /** What EXPLAIN ANALYZE has measured, or an empty string. */
  default String measurements() {
    return "";
  }

  /** The times to the first and to the last row, and the rows, are averages per loop. */
  static String measurements(double firstMillis, double lastMillis, long rows, long loops) {
    return String.format(
        Locale.ROOT,
        "(actual time=%.3f..%.3f rows=%d loops=%d)",
        firstMillis,
        lastMillis,
        rows,
        loops);
  }
}
