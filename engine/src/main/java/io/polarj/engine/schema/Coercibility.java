package io.polarj.engine.schema;

/**
 * How strongly a value keeps its collation when it is combined with another value, strongest first.
 * The ordinal is the result of MySQL's COERCIBILITY().
 */
public enum Coercibility {
  /** A COLLATE clause. */
  EXPLICIT,
  /** A combination of strings whose collations conflict. */
  NONE,
  /** A column, a user variable or a cast. */
  IMPLICIT,
  /** A system constant such as USER(). */
  SYSCONST,
  /** A literal or a parameter. */
  COERCIBLE,
  /** A number or a temporal value. */
  NUMERIC,
  /** NULL. */
  IGNORABLE
}
