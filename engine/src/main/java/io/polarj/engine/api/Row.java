package io.polarj.engine.api;

/**
 * One version of a row, whose columns are decoded on demand. Immutable, and valid for as long as it
 * is referenced. {@link io.polarj.engine.schema.TypeKind} lists the Java class of each value.
 */
public interface Row {
  /**
   * Converts the rows of one table to bytes and back, for as long as the table is open. A decoded
   * row can be updated or deleted like the original. The codecs of one table are equal.
   */
  interface ImageCodec {
    byte[] encode(Row row);

    Row decode(byte[] image);
  }

  /**
   * The number of columns of the table. A row of an index-only scan uses the same ordinals, but
   * only the covered columns may be read.
   */
  int columns();

  boolean isNull(int column);

  /** In a table without a primary key, ordinal {@link #columns} returns the row id. */
  Object get(int column);

  /** The value of an integer column, which must not be NULL. */
  long getLong(int column);

  /** The bytes of a character or binary column as stored (UTF-8 for characters); null for NULL. */
  byte[] getBytes(int column);

  /** Null if the row cannot be written to a file, or if its table keeps it in memory anyway. */
  default ImageCodec imageCodec() {
    return null;
  }

  /** An estimate of the memory that a reference to this row retains. */
  default long heapBytes() {
    return 0;
  }

  default Object[] toArray() {
    Object[] values = new Object[columns()];
    for (int i = 0; i < values.length; i++) {
      values[i] = get(i);
    }
    return values;
  }

  /** The row's values, of which these columns have their element of {@code values} instead. */
  default Object[] with(int[] columns, Object[] values) {
    Object[] row = toArray();
    for (int column : columns) {
      row[column] = values[column];
    }
    return row;
  }
}
