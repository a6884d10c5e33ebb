package io.polarj.sql.expr.aggregate;

import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.Converter;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.Values;
import io.polarj.sql.expr.convert.Coercion;
import java.math.BigInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A floating-point SUM, AVG, variance or standard deviation of rows that have no defined order. It
 * adds exactly and rounds only the result, so every plan gives the same digits.
 */
@NullMarked
final class ExactMoments implements Accumulator {
  private final String function;
  private final ColumnType argument;
  private final Converter toNumber;
  private final boolean spread;
  private final ExactSum sum = new ExactSum();
  private final ExactSum squares = new ExactSum();
  private long count;

  private ExactMoments(String function, ColumnType argument, Converter toNumber) {
    this.function = function;
    this.argument = argument;
    this.toNumber = toNumber;
    this.spread = isSpread(function);
  }

  static Supplier<Accumulator> of(String function, ColumnType argument) {
    Converter toNumber = Coercion.NUMBER.from(argument);
    return () -> new ExactMoments(function, argument, toNumber);
  }

  private static boolean isSpread(String function) {
    return function.startsWith("STDDEV") || function.startsWith("VAR");
  }

  /** The most that the sums of one group can take. */
  static long maxBytes(String function, ColumnType argument) {
    return ExactSum.maxBytes(argument, 1)
        + (isSpread(function) ? ExactSum.maxBytes(argument, 2) : 0);
  }

  @Override
  public void add(Object[] values, EvalContext context) {
    if (values[0] == null) {
      return;
    }
    count++;
    if (spread) {
      double value = Values.toDouble(values[0]);
      sum.add(value);
      squares.addSquare(value);
    } else {
      sum.add(
          ((Number) toNumber.convert(Aggregates.operand(values[0], argument), context))
              .doubleValue());
    }
  }

  @Override
  public void merge(Accumulator later, EvalContext context) {
    ExactMoments other = (ExactMoments) later;
    count += other.count;
    sum.add(other.sum);
    squares.add(other.squares);
  }

  @Override
  public @Nullable Object result(EvalContext context) {
    long degreesOfFreedom = function.endsWith("_SAMP") ? count - 1 : count;
    if (degreesOfFreedom <= 0) {
      return null;
    }
    ExactSum.Value total = sum.value();
    if (!spread) {
      boolean average = function.equals("AVG");
      return finite(total.dividedBy(1), average ? "avg" : "sum") / (average ? count : 1);
    }
    double variance =
        squares
            .value()
            .times(new ExactSum.Value(BigInteger.valueOf(count), 0))
            .minus(total.times(total))
            .dividedBy((double) count * degreesOfFreedom);
    return function.startsWith("STDDEV")
        ? Math.sqrt(finite(variance, "std"))
        : finite(variance, "variance");
  }

  private static double finite(double value, String shownName) {
    if (!Double.isFinite(value)) {
      throw SqlError.DATA_OUT_OF_RANGE.with("DOUBLE", shownName);
    }
    return value;
  }
}
