package io.polarj.sql.operator.join;

/** The rows that a join returns for one left row. */
public enum JoinKind {
  /** One for each match. */
  INNER,

  /** One for each match, or else the left row with NULLs in the right side's fields. */
  LEFT,

  /** Only the left row without a match. The search ends at the first match. */
  ANTI;

  boolean keepsUnmatched() {
    return this != INNER;
  }

  String nestedLoopLabel() {
    return switch (this) {
      case INNER -> "Nested loop inner join";
      case LEFT -> "Nested loop left join";
      case ANTI -> "Nested loop antijoin";
    };
  }
}
