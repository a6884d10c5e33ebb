package io.polarj.engine.schema;

/** A CHECK constraint. {@code condition} is its SQL text, including the parentheses. */
public record CheckConstraint(String name, String condition, boolean enforced)
    implements Constraint {
  @Override
  public CheckConstraint withName(String newName) {
    return new CheckConstraint(newName, condition, enforced);
  }

  @Override
  public String generatedNamePrefix(String table) {
    return table + "_chk_";
  }
}
