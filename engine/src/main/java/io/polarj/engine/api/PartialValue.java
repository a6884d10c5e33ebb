package io.polarj.engine.api;

/** A string prefix, as a value in a bound of a {@link KeyRange}. */
public sealed interface PartialValue {
  /**
   * A value of a prefix key part, which is compared with the stored prefixes as if they were whole
   * values. Unlike a plain value, it can be an exclusive bound and can be followed by other parts.
   */
  record Truncated(Object value) implements PartialValue {}

  /** Equals every text that begins with these characters. It must be the last value of a bound. */
  record StartingWith(String text) implements PartialValue {}
}
