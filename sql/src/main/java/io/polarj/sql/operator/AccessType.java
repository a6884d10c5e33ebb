package io.polarj.sql.operator;

/** The kinds of {@link TableAccess}. */
public enum AccessType {
  /** A whole index, unless a constant condition is false. */
  SCAN,
  /** One whole key of a unique index. */
  POINT,
  /** One value of the first columns of an index. */
  LOOKUP,
  RANGE,
  /** Ranges of later columns, for each value of the first columns. */
  SKIP_SCAN,
  /** One or two entries for each value of the first columns; see {@link LooseScanNode}. */
  LOOSE_SCAN,
  /** Ranges of several indexes. */
  UNION,
  FULLTEXT,
  /** An approximate search for the nearest rows. */
  VECTOR
}
