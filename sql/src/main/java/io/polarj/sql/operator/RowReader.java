package io.polarj.sql.operator;

import io.polarj.engine.api.Row;
import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Decodes selected columns of a stored row, writing column c to field {@code offset + c}. A raw
 * column is passed on as its stored bytes, because only the client reads it. With {@code handle},
 * the stored row itself becomes the last field, for UPDATE and DELETE. The scan's condition reads
 * the first {@code filtered} columns; the others are decoded only for the rows that satisfy it.
 */
public record RowReader(
    int width, int offset, int[] columns, boolean[] raw, int filtered, boolean handle) {
  /** Decodes only the columns of the condition, and those that are {@code needed}. */
  RowReader only(IntPredicate needed) {
    int[] kept =
        IntStream.range(0, columns.length)
            .filter(i -> i < filtered || needed.test(columns[i]))
            .toArray();
    boolean[] keptRaw = new boolean[kept.length];
    for (int i = 0; i < kept.length; i++) {
      keptRaw[i] = raw[kept[i]];
    }
    int[] keptColumns = Arrays.stream(kept).map(i -> columns[i]).toArray();
    return new RowReader(width, offset, keptColumns, keptRaw, filtered, handle);
  }

  void readFiltered(Row row, Object[] values) {
    read(row, values, 0, filtered);
  }

  private void read(Row row, Object[] values, int from, int to) {
    for (int i = from; i < to; i++) {
      int column = columns[i];
      values[offset + column] = raw[i] ? row.getBytes(column) : row.get(column);
    }
  }

  void readRest(Row row, Object[] values) {
    read(row, values, filtered, columns.length);
    if (handle) {
      values[width - 1] = row;
    }
  }
}
