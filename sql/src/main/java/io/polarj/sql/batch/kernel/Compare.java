package io.polarj.sql.batch.kernel;

import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.batch.vector.Form;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.batch.vector.Worker;
import io.polarj.sql.expr.compare.ComparisonType;
import java.util.Arrays;
import java.util.List;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.NullMarked;

/**
 * A comparison of numbers or dates in the domain that {@link ComparisonType} has chosen.
 *
 * @param outcomes a set of {@link #LESS}, {@link #EQUAL} and {@link #GREATER}
 */
@NullMarked
public record Compare(int outcomes, ComparisonType.Domain domain, Kernel left, Kernel right)
    implements Kernel {
  public static final int LESS = 1;
  public static final int EQUAL = 2;
  public static final int GREATER = 4;

  /** The outcomes for which an operator is true, or 0 if it is no such comparison. */
  public static int outcomes(SqlKind operator) {
    return switch (operator) {
      case EQUALS -> EQUAL;
      case NOT_EQUALS -> LESS | GREATER;
      case LESS_THAN -> LESS;
      case LESS_THAN_OR_EQUAL -> LESS | EQUAL;
      case GREATER_THAN -> GREATER;
      case GREATER_THAN_OR_EQUAL -> GREATER | EQUAL;
      default -> 0;
    };
  }

  /**
   * Comparisons that follow from this one, and that each hold for a minimum or a maximum if they
   * hold for a value in between.
   */
  public List<Compare> bounds() {
    return switch (outcomes) {
      case LESS | GREATER -> List.of();
      case EQUAL ->
          List.of(
              new Compare(LESS | EQUAL, domain, left, right),
              new Compare(GREATER | EQUAL, domain, left, right));
      default -> List.of(this);
    };
  }

  /** Longs in the order of the operands' values. One of the arrays may have a single row. */
  private record Operands(long[] left, long[] right) {}

  @Override
  public Vector eval(Batch batch, Worker worker) {
    Operands operands = operands(batch, worker);
    long[] a = operands.left;
    long[] b = operands.right;
    int maskOfA = Bits.rowMask(a);
    int maskOfB = Bits.rowMask(b);
    long[] truths = new long[batch.size()];
    for (int row = 0; row < truths.length; row++) {
      long x = a[row & maskOfA];
      long y = b[row & maskOfB];
      truths[row] = (x == Vector.NULL || y == Vector.NULL) ? Vector.NULL : holds(x, y);
    }
    return Vector.integers(truths);
  }

  @Override
  public int[] matches(Batch batch, Worker worker) {
    Operands operands = operands(batch, worker);
    long[] a = operands.left;
    long[] b = operands.right;
    if (b.length < a.length && matchesOneRange(b[0])) {
      long gap = includes(EQUAL) ? 0 : 1;
      return rowsBetween(
          includes(LESS) ? Long.MIN_VALUE : b[0] + gap,
          includes(GREATER) ? Long.MAX_VALUE : b[0] - gap,
          a);
    }
    int maskOfA = Bits.rowMask(a);
    int maskOfB = Bits.rowMask(b);
    int[] rows = new int[batch.size()];
    int count = 0;
    for (int row = 0; row < rows.length; row++) {
      long x = a[row & maskOfA];
      long y = b[row & maskOfB];
      rows[count] = row;
      count += (x == Vector.NULL || y == Vector.NULL) ? 0 : holds(x, y);
    }
    return count == rows.length ? rows : Arrays.copyOf(rows, count);
  }

  private boolean includes(int outcome) {
    return (outcomes & outcome) != 0;
  }

  private boolean matchesOneRange(long constant) {
    return outcomes != (LESS | GREATER)
        && constant != Vector.NULL
        && constant != Long.MIN_VALUE
        && constant != Long.MAX_VALUE;
  }

  /** Moves the range to the lowest long, so that one comparison tests both of its ends. */
  private static int[] rowsBetween(long first, long last, long[] numbers) {
    long shift = Long.MIN_VALUE - first;
    int[] rows = new int[numbers.length];
    int count = 0;
    for (int row = 0; row < rows.length; row++) {
      long number = numbers[row];
      rows[count] = row;
      count += number == Vector.NULL ? 0 : 1 - Bits.isLess(last + shift, number + shift);
    }
    return count == rows.length ? rows : Arrays.copyOf(rows, count);
  }

  private int holds(long x, long y) {
    return (outcomes >> (1 - Bits.isLess(x, y) + Bits.isLess(y, x))) & 1;
  }

  private Operands operands(Batch batch, Worker worker) {
    Vector a = left.evalCompactly(batch, worker);
    Vector b = right.evalCompactly(batch, worker);
    return switch (domain) {
      case EXACT -> {
        int scale = Math.max(NumberForms.decimal(a).scale(), NumberForms.decimal(b).scale());
        yield new Operands(NumberForms.unscaled(a, scale), NumberForms.unscaled(b, scale));
      }
      case DOUBLE -> new Operands(ordered(NumberForms.doubles(a)), ordered(NumberForms.doubles(b)));
      case DATETIME -> {
        Unsuitable.unless(!a.hasPartialDates() && !b.hasPartialDates());
        Vector x = asDateIfMidnight(a, b);
        Vector y = asDateIfMidnight(b, a);
        yield x.form() == Form.Plain.DATE && y.form() == Form.Plain.DATE
            ? new Operands(x.numbers(), y.numbers())
            : new Operands(micros(x), micros(y));
      }
      default -> throw new Unsuitable();
    };
  }

  /** The domain makes a constant date a time. Converting it back spares converting a column. */
  private static Vector asDateIfMidnight(Vector vector, Vector other) {
    long micros = vector.numbers()[0];
    return other.form() == Form.Plain.DATE
            && vector.form() == Form.Plain.DATETIME
            && vector.size() == 1
            && micros % Form.MICROS_PER_DAY == 0
        ? new Vector(new long[] {micros / Form.MICROS_PER_DAY}, Form.Plain.DATE)
        : vector;
  }

  private static long[] micros(Vector dates) {
    Unsuitable.unless(dates.form() == Form.Plain.DATE || dates.form() == Form.Plain.DATETIME);
    return NumberForms.times(
        dates.numbers(), dates.form() == Form.Plain.DATE ? Form.MICROS_PER_DAY : 1);
  }

  /** A double's bits are its sign and its magnitude. */
  private static long[] ordered(long[] doubles) {
    long[] numbers = doubles.clone();
    for (int row = 0; row < numbers.length; row++) {
      if (numbers[row] < 0 && numbers[row] != Vector.NULL) {
        numbers[row] = -(numbers[row] & Long.MAX_VALUE);
        Unsuitable.unless(numbers[row] != Vector.NULL);
      }
    }
    return numbers;
  }
}
