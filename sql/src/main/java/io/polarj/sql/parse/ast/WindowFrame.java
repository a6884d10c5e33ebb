package io.polarj.sql.parse.ast;

/** The frame clause of a window. The offsets of its bounds are operands of the window's call. */
public record WindowFrame(boolean rows, Bound start, Bound end) {
  /** Without ORDER BY all rows are peers, so this frame is then the whole partition. */
  public static final WindowFrame DEFAULT =
      new WindowFrame(false, Bound.UNBOUNDED_PRECEDING, Bound.CURRENT_ROW);

  /** The kinds of bound, in the order of their positions. */
  public enum Bound {
    UNBOUNDED_PRECEDING,
    PRECEDING,
    CURRENT_ROW,
    FOLLOWING,
    UNBOUNDED_FOLLOWING;

    public boolean hasOffset() {
      return this == PRECEDING || this == FOLLOWING;
    }
  }
}
