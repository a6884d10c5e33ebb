package io.polarj.sql.operator.order;

import io.polarj.engine.codec.CollationOrder;
import io.polarj.engine.schema.Collation;
import java.util.Arrays;
import java.util.List;

/**
 * Packs the leading sort fields of some rows into one integer per row. An integer field takes the
 * bits that its range in these rows needs. A string field takes the first bytes in which the sort
 * keys differ, and ends the prefix. A field of any other type ends it as well.
 */
final class SortPrefixes {
  /** Computing the sort keys of longer strings costs more than comparing their beginnings. */
  private static final int MAX_STRING_LENGTH = 256;

  private static final int STRING_BYTES = Long.BYTES - 1;

  private final List<Object[]> rows;
  private final long[] prefixes;
  private int freeBits;

  private SortPrefixes(List<Object[]> rows, int bits) {
    this.rows = rows;
    this.prefixes = new long[rows.size()];
    this.freeBits = bits;
  }

  static long[] of(RowOrder order, List<Object[]> rows, int bits) {
    SortPrefixes packed = new SortPrefixes(rows, bits);
    for (int i = 0; i < order.fields().length && packed.freeBits > 0; i++) {
      int field = order.fields()[i];
      if (!packed.appendIntegers(field, order.orders()[i].unsigned(), order.descending()[i])) {
        Collation collation = order.orders()[i].textCollation();
        if (collation != null) {
          packed.appendStrings(field, collation, order.descending()[i]);
        }
        break;
      }
    }
    return packed.prefixes;
  }

  /** Returns false, and appends nothing, if the field has other values or too wide a range. */
  private boolean appendIntegers(int field, boolean unsigned, boolean descending) {
    long min = Long.MAX_VALUE;
    long max = Long.MIN_VALUE;
    for (Object[] row : rows) {
      if (row[field] instanceof Long value && !(unsigned && value < 0)) {
        min = Math.min(min, value);
        max = Math.max(max, value);
      } else if (row[field] != null) {
        return false;
      }
    }
    long range = max < min ? 0 : max - min;
    if (range < 0 || range == Long.MAX_VALUE) {
      return false;
    }
    int width = Long.SIZE - Long.numberOfLeadingZeros(range + 1);
    for (int i = 0; i < prefixes.length; i++) {
      append(i, rows.get(i)[field] instanceof Long value ? value - min + 1 : 0, width, descending);
    }
    freeBits -= Math.min(width, freeBits);
    return true;
  }

  private void appendStrings(int field, Collation collation, boolean descending) {
    byte[] first = null;
    int common = Integer.MAX_VALUE;
    for (Object[] row : rows) {
      if (row[field] instanceof String text && text.length() <= MAX_STRING_LENGTH) {
        if (common > 0) {
          byte[] key = CollationOrder.sortKey(collation, text);
          first = first == null ? key : first;
          int mismatch = Arrays.mismatch(first, key);
          common = Math.min(common, mismatch < 0 ? key.length : mismatch);
        }
      } else if (row[field] != null) {
        return;
      }
    }
    for (int i = 0; i < prefixes.length; i++) {
      long head =
          rows.get(i)[field] instanceof String text
              ? bytesAt(CollationOrder.sortKey(collation, text), common)
              : 0;
      append(i, head, STRING_BYTES * Byte.SIZE, descending);
    }
  }

  private static long bytesAt(byte[] key, int offset) {
    long bytes = 0;
    for (int at = offset; at < offset + STRING_BYTES; at++) {
      bytes = (bytes << Byte.SIZE) | (at < key.length ? key[at] & 0xff : 0);
    }
    return bytes;
  }

  /** Appends as many of the value's high bits as fit. */
  private void append(int row, long value, int width, boolean descending) {
    long ordered = descending ? value ^ ((1L << width) - 1) : value;
    int kept = Math.min(width, freeBits);
    prefixes[row] = (prefixes[row] << kept) | (ordered >>> (width - kept));
  }
}
