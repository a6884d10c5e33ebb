package io.polarj.engine.api;

/**
 * A range of an index. Bounds are values of its first columns (fewer than all make a prefix bound);
 * null: unbounded. In a secondary index, the columns of the primary key follow the index's own. A
 * {@code null} value inside a bound is SQL NULL, which is the lowest value, and a string can be
 * given as a {@link PartialValue}. {@code low} has the lower values even if a part is descending;
 * the bounds may then differ only in their last part.
 */
public record KeyRange(Object[] low, boolean lowInclusive, Object[] high, boolean highInclusive) {
  public static final KeyRange ALL = new KeyRange(null, true, null, true);

  /** All entries that begin with these values. */
  public static KeyRange prefix(Object... values) {
    return new KeyRange(values, true, values, true);
  }
}
