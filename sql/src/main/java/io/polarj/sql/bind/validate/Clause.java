package io.polarj.sql.bind.validate;

/** The clauses of a SELECT, with the names that error messages use for them. */
enum Clause {
  FROM("from clause"),
  ON("on clause"),
  WHERE("where clause"),
  SELECT("field list"),
  GROUP("group statement"),
  HAVING("having clause"),
  WINDOW_PARTITION("window partition by"),
  WINDOW_ORDER("window order by"),
  ORDER("order clause");

  private final String label;

  Clause(String label) {
    this.label = label;
  }

  boolean allowsAggregates() {
    return this == SELECT
        || this == HAVING
        || this == ORDER
        || this == WINDOW_PARTITION
        || this == WINDOW_ORDER;
  }

  boolean seesAliases() {
    return this == GROUP || this == HAVING || this == ORDER;
  }

  @Override
  public String toString() {
    return label;
  }
}
