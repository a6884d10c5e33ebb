package io.polarj.sql.operator.order;

import io.polarj.engine.codec.CollationOrder;
import io.polarj.engine.schema.Collation;
import io.polarj.sql.spill.PrefixOrder;
import java.math.BigDecimal;
import java.time.temporal.Temporal;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Packs the leading sort fields of some rows into one integer per row. An integer or decimal field
 * takes the bits that its range in these rows needs. Strings and dates with few distinct values are
 * replaced by their ranks. Any other string field takes the first bytes in which the sort keys
 * differ, and ends the prefix. A field of any other type ends it as well.
 */
final class SortPrefixes {
  /** Computing the sort keys of longer strings costs more than comparing their beginnings. */
  private static final int MAX_STRING_LENGTH = 256;

  private static final int STRING_BYTES = Long.BYTES - 1;
  private static final int HEAD_LENGTH = 4;
  private static final int MAX_RANKS = 2048;
  private static final int MAX_LONG_DIGITS = 18;
  private static final long NULL = Long.MIN_VALUE;

  private final List<Object[]> rows;
  private final long[] prefixes;

  /** Negative once a field has lost some of its bits. */
  private int freeBits;

  private SortPrefixes(List<Object[]> rows, int bits) {
    this.rows = rows;
    this.prefixes = new long[rows.size()];
    this.freeBits = bits;
  }

  static PrefixOrder.Prefixes of(RowOrder order, List<Object[]> rows, int bits) {
    SortPrefixes packed = new SortPrefixes(rows, bits);
    long[] numbers = new long[rows.size()];
    int decided = 0;
    for (int i = 0; i < order.fields().length && packed.freeBits > 0; i++) {
      int field = order.fields()[i];
      ValueOrder values = order.orders()[i];
      boolean numbered =
          packed.readNumbers(field, values, numbers) || packed.readRanks(field, values, numbers);
      if (!numbered || !packed.appendNumbers(numbers, order.descending()[i])) {
        if (values.textCollation() != null) {
          packed.appendStrings(field, values.textCollation(), order.descending()[i]);
        }
        break;
      }
      decided += packed.freeBits >= 0 ? 1 : 0;
    }
    return new PrefixOrder.Prefixes(packed.prefixes, order.from(decided));
  }

  /** All rows tie unless the field has exact numbers, or strings that begin with ASCII. */
  static PrefixOrder.Prefixes ofFirstField(RowOrder order, List<Object[]> rows, int bits) {
    SortPrefixes packed = new SortPrefixes(rows, bits);
    long[] numbers = new long[rows.size()];
    if (order.fields().length > 0
        && (packed.readNumbers(order.fields()[0], order.orders()[0], numbers)
            || packed.readHeads(order.fields()[0], order.orders()[0], numbers))) {
      var _ = packed.appendNumbers(numbers, order.descending()[0]);
    }
    return new PrefixOrder.Prefixes(packed.prefixes, order);
  }

  private boolean readHeads(int field, ValueOrder order, long[] numbers) {
    Collation collation = order.textCollation();
    for (int i = 0; i < numbers.length; i++) {
      numbers[i] =
          switch (rows.get(i)[field]) {
            case null -> NULL;
            case String text when collation != null ->
                CollationOrder.asciiHead(collation, text, HEAD_LENGTH);
            default -> -1;
          };
      if (numbers[i] == -1) {
        return false;
      }
    }
    return true;
  }

  /** Returns false unless the values are exact numbers of one scale whose digits fit a long. */
  private boolean readNumbers(int field, ValueOrder order, long[] numbers) {
    int minScale = Integer.MAX_VALUE;
    int maxScale = Integer.MIN_VALUE;
    for (int i = 0; i < numbers.length; i++) {
      Object value = rows.get(i)[field];
      int scale = 0;
      if (value == null) {
        numbers[i] = NULL;
        continue;
      } else if (value instanceof Long number
          && (order.unsigned() ? number >= 0 : number != NULL)) {
        numbers[i] = number;
      } else if (value instanceof BigDecimal number
          && order.shown(number).precision() <= MAX_LONG_DIGITS) {
        BigDecimal shown = order.shown(number);
        scale = shown.scale();
        numbers[i] = shown.scaleByPowerOfTen(scale).longValue();
      } else {
        return false;
      }
      minScale = Math.min(minScale, scale);
      maxScale = Math.max(maxScale, scale);
    }
    return minScale >= maxScale;
  }

  /** Returns false unless the values are a few distinct dates or short strings. */
  private boolean readRanks(int field, ValueOrder order, long[] numbers) {
    Map<Object, Integer> ids = new HashMap<>();
    int maxRanks = Math.min(MAX_RANKS, numbers.length / 2);
    for (int i = 0; i < numbers.length; i++) {
      Object value = rows.get(i)[field];
      if (ids.size() > maxRanks
          || !(value == null
              || value instanceof Temporal
              || (value instanceof String text && text.length() <= MAX_STRING_LENGTH))) {
        return false;
      }
      numbers[i] =
          i > 0 && value == rows.get(i - 1)[field]
              ? numbers[i - 1]
              : ids.computeIfAbsent(value, _ -> ids.size());
    }
    Object[] sorted = ids.keySet().toArray();
    Arrays.sort(sorted, order);
    int[] ranks = new int[sorted.length];
    for (int i = 1, rank = 0; i < sorted.length; i++) {
      rank += order.compare(sorted[i - 1], sorted[i]) == 0 ? 0 : 1;
      ranks[ids.get(sorted[i])] = rank;
    }
    for (int i = 0; i < numbers.length; i++) {
      numbers[i] = ranks[(int) numbers[i]];
    }
    return true;
  }

  /** Returns false, and appends nothing, if the numbers have too wide a range. */
  private boolean appendNumbers(long[] numbers, boolean descending) {
    long min = Long.MAX_VALUE;
    long max = Long.MIN_VALUE;
    for (long number : numbers) {
      if (number != NULL) {
        min = Math.min(min, number);
        max = Math.max(max, number);
      }
    }
    long range = max < min ? 0 : max - min;
    if (range < 0 || range == Long.MAX_VALUE) {
      return false;
    }
    int width = Long.SIZE - Long.numberOfLeadingZeros(range + 1);
    for (int i = 0; i < prefixes.length; i++) {
      append(i, numbers[i] == NULL ? 0 : numbers[i] - min + 1, width, descending);
    }
    freeBits -= width;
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
