package io.polarj.engine.codec;

import java.util.Arrays;
import java.util.List;

/** Where the rows of one row version store each column of the current definition. Immutable. */
final class RowFormat {
  static final int ABSENT = -1;

  /** By column: its bit in the null bitmap, or {@link #ABSENT}. */
  final int[] bits;

  /** By column: its offset in the fixed-width part, or its index in the table of offsets. */
  final int[] positions;

  final int bitmapBytes;
  final int fixedBytes;
  final int variableFields;

  RowFormat(List<RowLayout.Field> stored, int columns) {
    bits = new int[columns];
    positions = new int[columns];
    Arrays.fill(bits, ABSENT);
    int fixed = 0;
    int variable = 0;
    for (int i = 0; i < stored.size(); i++) {
      RowLayout.Field field = stored.get(i);
      if (field.column() != RowLayout.NONE) {
        bits[field.column()] = i;
        positions[field.column()] = field.width() == 0 ? variable : fixed;
      }
      fixed += field.width();
      variable += field.width() == 0 ? 1 : 0;
    }
    bitmapBytes = (stored.size() + 7) / 8;
    fixedBytes = fixed;
    variableFields = variable;
  }
}
