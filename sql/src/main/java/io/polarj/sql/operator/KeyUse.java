package io.polarj.sql.operator;

import io.polarj.engine.schema.IndexColumn;
import java.util.List;

/**
 * The part of an index's key that a table access searches, for EXPLAIN.
 *
 * @param sources for each column of a lookup, the field of the joined row that gives its value, or
 *     {@link #CONSTANT} or {@link #EXPRESSION}. Empty for other accesses.
 */
public record KeyUse(List<IndexColumn> columns, List<Integer> sources) {
  public static final int CONSTANT = -1;
  public static final int EXPRESSION = -2;
  public static final KeyUse NONE = new KeyUse(List.of(), List.of());
}
