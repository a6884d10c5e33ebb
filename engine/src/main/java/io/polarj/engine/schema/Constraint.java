package io.polarj.engine.schema;

/**
 * A rule for the rows of a table. The engine stores constraints with the table, and the SQL layer
 * enforces them. Primary and unique keys are indexes instead.
 */
public sealed interface Constraint permits CheckConstraint, ForeignKey {
  String name();

  Constraint withName(String newName);

  /** The part of a generated constraint name that precedes its number. */
  String generatedNamePrefix(String table);
}
