package io.polarj.sql.value.geometry.analysis;

import org.jspecify.annotations.NullMarked;

/** How a buffer goes around points, the ends of lines, and corners. */
@NullMarked
public record BufferStyle(Strategy point, Strategy end, Strategy join) {
  private static final int DEFAULT_POINTS = 32;

  public static final BufferStyle DEFAULT =
      new BufferStyle(
          new Strategy(Kind.POINT_CIRCLE, DEFAULT_POINTS),
          new Strategy(Kind.END_ROUND, DEFAULT_POINTS),
          new Strategy(Kind.JOIN_ROUND, DEFAULT_POINTS));

  /** In the order of MySQL's codes, which start at 1. */
  public enum Kind {
    END_ROUND,
    END_FLAT,
    JOIN_ROUND,
    JOIN_MITER,
    POINT_CIRCLE,
    POINT_SQUARE;

    public boolean hasValue() {
      return this != END_FLAT && this != POINT_SQUARE;
    }
  }

  /** The value is the number of points per circle, or the limit of a miter. */
  public record Strategy(Kind kind, double value) {}

  public BufferStyle with(Strategy strategy) {
    return switch (strategy.kind) {
      case POINT_CIRCLE, POINT_SQUARE -> new BufferStyle(strategy, end, join);
      case END_ROUND, END_FLAT -> new BufferStyle(point, strategy, join);
      case JOIN_ROUND, JOIN_MITER -> new BufferStyle(point, end, strategy);
    };
  }
}
