package io.polarj.sql.memory;

/**
 * A value that spills in two parts: its content goes to the file, and its {@link Shape} stays in
 * memory. Equal shapes are kept once, so a statement must have few different ones.
 */
public interface CompoundValue {
  /** Rebuilds values from their content. */
  interface Shape {
    Object withContent(Object content);
  }

  Shape shape();

  /** A SQL value, or an array of values. */
  Object content();
}
