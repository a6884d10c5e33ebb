package io.polarj.sql.spill;

import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** An order of rows that can abbreviate their sort keys to integers, which sort much faster. */
@NullMarked
public interface PrefixOrder extends Comparator<Object[]> {
  /**
   * A non-negative number for each row. A row with a smaller number sorts first.
   *
   * @param ties the order of rows with the same number, or null if they are equal. It is the
   *     original order if the numbers decide none of its fields.
   */
  record Prefixes(long[] numbers, @Nullable PrefixOrder ties) {}

  /** The numbers have at most {@code bits} bits. */
  Prefixes prefixes(List<Object[]> rows, int bits);

  /** Like {@link #prefixes}, for rows that are too few to repay ranks or sort keys. */
  Prefixes cheapPrefixes(List<Object[]> rows, int bits);
}
