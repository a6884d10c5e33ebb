package io.polarj.engine.api;

/**
 * A range of an index. A bound holds values for the leading columns of the index, and a null bound
 * is unbounded. In a secondary index, the primary key columns follow the index's own.
 *
 * <p>A {@code null} value inside a bound is SQL NULL, the lowest value. A string can be given as a
 * {@link PartialValue}. {@code low} has the lower values even if a part is descending; the bounds
 * may then differ only in their last part.
 */
public record KeyRange(Object[] low, boolean lowInclusive, Object[] high, boolean highInclusive) {
  public static final KeyRange ALL = new KeyRange(null, true, null, true);

  /** All entries that begin with these values. */
  public static KeyRange prefix(Object... values) {
    return new KeyRange(values, true, values, true);
  }
}
