package io.polarj.engine.schema;

/**
 * The expression of a generated column, as SQL text in parentheses. The SQL layer computes the
 * values, and the engine stores those of every kind.
 */
public record Generation(String sql, Kind kind) {
  public enum Kind {
    VIRTUAL,
    STORED,
    /** The hidden column of a functional key part. These columns follow all others. */
    KEY_PART
  }
}
