package io.polarj.engine.schema;

/** Determines the entries that an index has for a row. */
public enum IndexKind {
  /** One entry, ordered by the values of the columns. */
  BTREE,
  /** One entry for each distinct word of the columns. */
  FULLTEXT,
  /** No entries. The definition is kept for dumps, but no query can search by location. */
  SPATIAL
}
