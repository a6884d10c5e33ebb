package io.polarj.engine.schema;

/**
 * A key part: a column's ordinal and its prefix length in characters or bytes, or 0 for the whole
 * column.
 */
public record IndexColumn(int column, int prefixLength, boolean descending) {
  public IndexColumn(int column, int prefixLength) {
    this(column, prefixLength, false);
  }
}
