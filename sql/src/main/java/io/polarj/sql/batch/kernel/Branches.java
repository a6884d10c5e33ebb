package io.polarj.sql.batch.kernel;

import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.batch.vector.Form;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.batch.vector.Worker;
import io.polarj.sql.expr.Truth;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The operators of {@code Logic}. Each operand is evaluated for the rows that reach it there. */
@NullMarked
public final class Branches {
  private Branches() {}

  public static Kernel and(List<Kernel> operands) {
    return until(0, operands);
  }

  /** An AND whose operands raise nothing, so that a condition can drop a row at its first NULL. */
  public static Kernel quietAnd(List<Kernel> operands) {
    Kernel and = and(operands);
    return new Kernel() {
      @Override
      public Vector eval(Batch batch, Worker worker) {
        return and.eval(batch, worker);
      }

      @Override
      public int[] matches(Batch batch, Worker worker) {
        int[] rows = operands.getFirst().matches(batch, worker);
        for (int i = 1; i < operands.size() && rows.length > 0; i++) {
          rows = Case.take(rows, operands.get(i).matches(batch.select(rows), worker));
        }
        return rows;
      }
    };
  }

  public static Kernel or(List<Kernel> operands) {
    return until(1, operands);
  }

  /** The first operand that has the deciding truth ends the evaluation of a row. */
  private static Kernel until(long deciding, List<Kernel> operands) {
    return (batch, worker) -> {
      long[] results = new long[batch.size()];
      Arrays.fill(results, 1 - deciding);
      int[] open = Case.allRows(batch.size());
      for (int i = 0; i < operands.size() && open.length > 0; i++) {
        long[] truths = truths(operands.get(i).eval(batch.select(open), worker));
        open = undecided(open, truths, deciding, results);
      }
      return Vector.integers(results);
    };
  }

  /** Notes the truths of the open rows in the results, and returns the rows that remain open. */
  private static int[] undecided(int[] open, long[] truths, long deciding, long[] results) {
    int[] rows = new int[open.length];
    int count = 0;
    for (int at = 0; at < open.length; at++) {
      rows[count] = open[at];
      if (truths[at] == Vector.NULL) {
        results[open[at]] = Vector.NULL;
        count++;
      } else {
        long remains = Bits.isNonZero(truths[at]) ^ deciding;
        results[open[at]] = (results[open[at]] & -remains) | (deciding & (remains - 1));
        count += (int) remains;
      }
    }
    return count == rows.length ? rows : Arrays.copyOf(rows, count);
  }

  private static long[] truths(Vector vector) {
    if (vector.form() == Form.Plain.INTEGER) {
      return vector.numbers();
    }
    long[] truths = vector.numbers().clone();
    Arrays.setAll(
        truths,
        row -> truths[row] == Vector.NULL ? Vector.NULL : Truth.isTrue(vector.get(row)) ? 1 : 0);
    return truths;
  }

  public static Kernel not(Kernel operand) {
    return (batch, worker) -> {
      long[] truths = truths(operand.eval(batch, worker)).clone();
      Arrays.setAll(
          truths, row -> truths[row] == Vector.NULL ? Vector.NULL : truths[row] == 0 ? 1 : 0);
      return Vector.integers(truths);
    };
  }

  public static Kernel isNull(Kernel operand) {
    return (batch, worker) -> {
      long[] numbers = operand.eval(batch, worker).numbers();
      long[] truths = new long[numbers.length];
      Arrays.setAll(truths, row -> numbers[row] == Vector.NULL ? 1 : 0);
      return Vector.integers(truths);
    };
  }
}
