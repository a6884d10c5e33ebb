package io.polarj.sql.operator;

import io.polarj.engine.api.Row;

/**
 * Decodes selected columns of a stored row, writing column c to field {@code offset + c}. A raw
 * column is passed on as its stored bytes, because only the client reads it. With {@code handle},
 * the stored row itself becomes the last field, for UPDATE and DELETE. The scan's condition reads
 * the first {@code filtered} columns; the others are decoded only for the rows that satisfy it.
 */
public record RowReader(
    int width, int offset, int[] columns, boolean[] raw, int filtered, boolean handle) {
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
