package io.polarj.sql.batch.vector;

import io.polarj.engine.api.ColumnValues;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.PartialDates;
import io.polarj.sql.memory.HeapSize;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongBinaryOperator;
import java.util.function.LongConsumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One field of a batch: a number for each row, and their meaning. Nothing modifies the array. */
@NullMarked
public record Vector(long[] numbers, Form form) {
  public static final long NULL = ColumnValues.NULL;

  /** In place of a row: one whose fields are all NULL. */
  public static final int NO_ROW = -1;

  private static final long ZERO_DAY = PartialDates.ZERO.toEpochDay();

  public static Vector integers(long[] numbers) {
    return new Vector(numbers, Form.Plain.INTEGER);
  }

  public int size() {
    return numbers.length;
  }

  public @Nullable Object get(int row) {
    return numbers[row] == NULL ? null : form.box(numbers[row]);
  }

  public @Nullable Object[] boxed() {
    @Nullable Object[] values = new Object[numbers.length];
    Arrays.setAll(values, this::get);
    return values;
  }

  /** These rows in this order. A row may be {@link #NO_ROW}. */
  public Vector take(int[] rows) {
    long[] taken = new long[rows.length];
    for (int i = 0; i < rows.length; i++) {
      taken[i] = rows[i] < 0 ? NULL : numbers[rows[i]];
    }
    return new Vector(taken, form);
  }

  /** The lowest number other than NULL, or the highest long if there is none. */
  public long min() {
    long min = Long.MAX_VALUE;
    for (long number : numbers) {
      if (number < min && number != NULL) {
        min = number;
      }
    }
    return min;
  }

  public long max() {
    long max = Long.MIN_VALUE;
    for (long number : numbers) {
      if (number > max && number != NULL) {
        max = number;
      }
    }
    return max;
  }

  public boolean isAllNull() {
    for (long number : numbers) {
      if (number != NULL) {
        return false;
      }
    }
    return true;
  }

  /** Whether it has a date such as 2024-05-00, whose number is out of order. */
  public boolean hasPartialDates() {
    return (form == Form.Plain.DATE && min() < ZERO_DAY)
        || (form == Form.Plain.DATETIME && min() < ZERO_DAY * Form.MICROS_PER_DAY);
  }

  /** Compares the numbers as a field of this type orders its values. Null if only those can. */
  public @Nullable LongBinaryOperator order(ColumnType type) {
    if (form == Form.Plain.DOUBLE || form == Form.Plain.FLOAT) {
      return Vector::compareAsDoubles;
    }
    boolean ordered =
        switch (form) {
          case Form.Dictionary _ -> false;
          case Form.Decimal decimal -> decimal.scale() <= type.scale();
          case Form.Plain _ -> MySqlTypes.isUnsigned64(type) ? min() >= 0 : !hasPartialDates();
        };
    return ordered ? Long::compare : null;
  }

  /** For values that stay in counted memory until the run ends, and so need no further copies. */
  Vector shared() {
    return form instanceof Form.Dictionary dictionary
            && dictionary.sharedEntries() == 0
            && !isAllNull()
        ? new Vector(numbers, new Form.Dictionary(dictionary.entries(), (int) max() + 1))
        : this;
  }

  /**
   * The same values, with a shared dictionary or one of only their own. Their size goes to {@code
   * bytes}.
   */
  public Vector kept(LongConsumer bytes) {
    bytes.accept(Batch.OBJECT_BYTES + (long) Long.BYTES * numbers.length);
    if (!(form instanceof Form.Dictionary dictionary) || dictionary.sharedEntries() > 0) {
      return this;
    }
    Groups distinct = Groups.of(numbers.length, List.of(this));
    @Nullable Object[] entries = take(distinct.firstRows()).boxed();
    bytes.accept(HeapSize.of(entries));
    return Vectors.ofEntries(entries).take(distinct.ids());
  }

  private static long compareAsDoubles(long a, long b) {
    return Double.compare(Double.longBitsToDouble(a) + 0.0, Double.longBitsToDouble(b) + 0.0);
  }
}
