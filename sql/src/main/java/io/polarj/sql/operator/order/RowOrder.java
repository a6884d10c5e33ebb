package io.polarj.sql.operator.order;

import io.polarj.sql.spill.PrefixOrder;
import java.util.Arrays;
import java.util.List;

/** An ORDER BY comparator: the sort fields, with the ordering and direction of each. */
public record RowOrder(int[] fields, ValueOrder[] orders, boolean[] descending)
    implements PrefixOrder {
  @Override
  public int compare(Object[] a, Object[] b) {
    for (int i = 0; i < fields.length; i++) {
      int c = orders[i].compare(a[fields[i]], b[fields[i]]);
      if (c != 0) {
        return descending[i] ? -c : c;
      }
    }
    return 0;
  }

  /** The order by the fields from {@code first} on, or null if there are none. */
  RowOrder from(int first) {
    int end = fields.length;
    if (first == end) {
      return null;
    }
    return first == 0
        ? this
        : new RowOrder(
            Arrays.copyOfRange(fields, first, end),
            Arrays.copyOfRange(orders, first, end),
            Arrays.copyOfRange(descending, first, end));
  }

  @Override
  public Prefixes prefixes(List<Object[]> rows, int bits) {
    return SortPrefixes.of(this, rows, bits);
  }

  @Override
  public Prefixes cheapPrefixes(List<Object[]> rows, int bits) {
    return SortPrefixes.ofFirstField(this, rows, bits);
  }
}
