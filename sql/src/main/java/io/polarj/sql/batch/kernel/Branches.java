package io.polarj.sql.batch.kernel;

import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.batch.vector.Form;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.batch.vector.Vectors;
import io.polarj.sql.expr.Truth;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** The operators of {@code Logic}. Each operand is evaluated for the rows that reach it there. */
@NullMarked
public final class Branches {
  private Branches() {}

  public static Kernel and(List<Kernel> operands) {
    return until(0, operands);
  }

  public static Kernel or(List<Kernel> operands) {
    return until(1, operands);
  }

  /** The first operand that has the deciding truth ends the evaluation of a row. */
  private static Kernel until(long deciding, List<Kernel> operands) {
    return (batch, worker) -> {
      long[] results = new long[batch.size()];
      Arrays.fill(results, 1 - deciding);
      int[] open = IntStream.range(0, batch.size()).toArray();
      for (int i = 0; i < operands.size() && open.length > 0; i++) {
        long[] truths = truths(operands.get(i).eval(batch.select(open), worker));
        int[] undecided = new int[open.length];
        int count = 0;
        for (int at = 0; at < open.length; at++) {
          long truth = truths[at] == Vector.NULL ? Vector.NULL : truths[at] == 0 ? 0 : 1;
          results[open[at]] = truth == 1 - deciding ? results[open[at]] : truth;
          undecided[count] = open[at];
          count += truth == deciding ? 0 : 1;
        }
        open = Arrays.copyOf(undecided, count);
      }
      return Vector.integers(results);
    };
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

  /** The operands are alternating conditions and results, followed by the ELSE result. */
  public static Kernel caseOf(List<Kernel> operands) {
    return (batch, worker) -> {
      List<Vector> results = new ArrayList<>();
      int[] positions = new int[batch.size()];
      int computed = 0;
      int[] open = IntStream.range(0, batch.size()).toArray();
      for (int i = 0; open.length > 0; i += 2) {
        Batch rest = batch.select(open);
        boolean last = i == operands.size() - 1;
        int[] chosen =
            last
                ? IntStream.range(0, open.length).toArray()
                : operands.get(i).matches(rest, worker);
        if (chosen.length > 0) {
          results.add(operands.get(last ? i : i + 1).eval(rest.select(chosen), worker));
        }
        int[] undecided = new int[open.length - chosen.length];
        for (int at = 0, taken = 0; at < open.length; at++) {
          if (taken < chosen.length && chosen[taken] == at) {
            positions[open[at]] = computed++;
            taken++;
          } else {
            undecided[at - taken] = open[at];
          }
        }
        open = undecided;
      }
      return Vectors.concat(results).take(positions);
    };
  }
}
