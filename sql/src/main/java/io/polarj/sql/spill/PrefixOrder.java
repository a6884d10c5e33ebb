package io.polarj.sql.spill;

import java.util.Comparator;
import java.util.List;

/** An order of rows that can abbreviate their sort keys to integers, which sort much faster. */
public interface PrefixOrder extends Comparator<Object[]> {
  /**
   * Returns a non-negative number of at most {@code bits} bits for each row. A row with a smaller
   * number sorts first. Rows with the same number must be compared.
   */
  long[] prefixes(List<Object[]> rows, int bits);
}
