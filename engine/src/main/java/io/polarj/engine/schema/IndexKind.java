package io.polarj.engine.schema;

/** Determines the entries that an index has for a row. */
public enum IndexKind {
  /** One entry, ordered by the values of the columns. */
  BTREE,
  /** One entry for each distinct word of the columns. */
  FULLTEXT,
  /** One entry for each cell that covers the value, or none without a {@link CellGrid}. */
  SPATIAL,
  /**
   * One entry for each element of an array, or one with NULL if there is none. The element precedes
   * the other columns in the key; see {@link ArrayValues}.
   */
  MULTI_VALUED,

  /** One entry, with the nearest of the index's {@link Centroids} and a short code of the value. */
  VECTOR;

  /** Whether SQL has a keyword for this kind. The others are reported as BTREE. */
  public boolean isSearch() {
    return this == FULLTEXT || this == SPATIAL || this == VECTOR;
  }

  public String sqlName() {
    return (isSearch() ? this : BTREE).name();
  }
}
