package io.polarj.sql.plan.range;

import io.polarj.engine.api.PartialValue;

/**
 * The position just below or just above a value of a key column. The value can be NULL, which is
 * the lowest, or a {@link PartialValue.StartingWith}.
 */
record Cut(Object value, boolean above) {
  static final Cut ABOVE_NULL = new Cut(null, true);

  static Cut below(Object value) {
    return new Cut(value, false);
  }

  static Cut above(Object value) {
    return new Cut(value, true);
  }

  /** Whether the cut is next to a single value, and not to all texts with some beginning. */
  boolean atValue() {
    return !(value instanceof PartialValue.StartingWith);
  }
}
