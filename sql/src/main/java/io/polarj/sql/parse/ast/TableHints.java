package io.polarj.sql.parse.ast;

import java.util.HashSet;
import java.util.Set;

/**
 * How the optimizer hints of a statement ask to join one table reference. Instances are compared by
 * identity, and only the parser modifies them.
 */
public final class TableHints {
  public static final TableHints NONE = new TableHints();

  /** How the table is joined to the tables before it. */
  public enum JoinMethod {
    HASH,
    NESTED_LOOP
  }

  /** How the EXISTS or IN subquery that contains the table is evaluated. */
  public enum Strategy {
    /** Once for each outer row. */
    PROBE,
    /** Once, into a hash table. */
    MATERIALIZE,
    /** Once, with a lookup of the outer rows for each of its distinct keys. */
    DRIVE
  }

  private final Set<TableHints> predecessors = new HashSet<>();

  private Set<Strategy> strategies = Set.of(Strategy.values());
  private JoinMethod joinMethod;

  /** The tables that are to be joined before this one. */
  public Set<TableHints> predecessors() {
    return predecessors;
  }

  public Set<Strategy> strategies() {
    return strategies;
  }

  public void strategies(Set<Strategy> allowed) {
    strategies = allowed;
  }

  /** Null if the planner chooses. */
  public JoinMethod joinMethod() {
    return joinMethod;
  }

  public void joinMethod(JoinMethod method) {
    joinMethod = method;
  }
}
