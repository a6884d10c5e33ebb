package io.polarj.sql.operator.join;

/** The positions in a joined row that one side fills, as pairs of offset and length. */
public record Segments(int[] ranges) {
  /** The values in these places, without the gaps between them. */
  Object[] extract(Object[] row) {
    int width = 0;
    for (int i = 0; i < ranges.length; i += 2) {
      width += ranges[i + 1];
    }
    Object[] values = new Object[width];
    for (int i = 0, at = 0; i < ranges.length; at += ranges[i + 1], i += 2) {
      System.arraycopy(row, ranges[i], values, at, ranges[i + 1]);
    }
    return values;
  }

  /** A copy of the left row with {@linkplain #extract extracted} values in these places. */
  Object[] join(Object[] left, Object[] values) {
    Object[] row = left.clone();
    for (int i = 0, at = 0; i < ranges.length; at += ranges[i + 1], i += 2) {
      System.arraycopy(values, at, row, ranges[i], ranges[i + 1]);
    }
    return row;
  }
}
