package io.polarj.sql.operator;

import io.polarj.sql.context.QueryContext;
import java.util.List;
import java.util.stream.Stream;

/** The source of a table that the SQL layer computes, such as those of information_schema. */
public interface VirtualRows {
  /** How far a condition on a column narrows the rows that must be computed. */
  enum Narrowing {
    NONE,
    TO_SCHEMA,
    TO_OBJECT
  }

  Narrowing narrowing(int column);

  /** The expected number of rows without conditions. */
  double estimatedRows();

  /** All rows that satisfy the conditions, and possibly others. */
  Stream<Object[]> rows(QueryContext session, List<NameCondition> conditions);
}
