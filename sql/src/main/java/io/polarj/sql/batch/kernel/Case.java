package io.polarj.sql.batch.kernel;

import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.batch.vector.Form;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.batch.vector.Vectors;
import io.polarj.sql.batch.vector.Worker;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * CASE and IF. Each operand is evaluated for the rows that reach it.
 *
 * @param operands alternating conditions and results, followed by the ELSE result
 * @param scale that of the result's type
 */
@NullMarked
public record Case(List<Kernel> operands, int scale) implements Kernel {
  /** The values of some rows, or one value for all of them. Null stands for all rows. */
  private record Branch(int @Nullable [] rows, Vector values) {}

  @Override
  public Vector eval(Batch batch, Worker worker) {
    List<Branch> branches = new ArrayList<>();
    Kernel otherwise = operands.getLast();
    int[] open = null;
    int remaining = batch.size();
    for (int i = 0; i + 1 < operands.size() && remaining > 0; i += 2) {
      Batch rest = open == null ? batch : batch.select(open);
      int[] chosen = operands.get(i).matches(rest, worker);
      if (chosen.length == 0) {
        continue;
      }
      Vector values = operands.get(i + 1).evalCompactly(rest.select(chosen), worker);
      branches.add(new Branch(open == null ? chosen : take(open, chosen), values));
      remaining -= chosen.length;
      if (i + 3 < operands.size() || !otherwise.isConstant()) {
        int[] others = except(chosen, rest.size());
        open = open == null ? others : take(open, others);
      }
    }
    if (remaining > 0 && (open == null || otherwise.isConstant())) {
      branches.addFirst(new Branch(null, otherwise.evalCompactly(batch, worker)));
    } else if (remaining > 0 && open != null) {
      branches.add(new Branch(open, otherwise.eval(batch.select(open), worker)));
    }
    return combined(branches, batch.size(), scale);
  }

  /** COALESCE and IFNULL. */
  public static Kernel coalesce(List<Kernel> operands, int scale) {
    return (batch, worker) -> {
      Vector values = operands.getFirst().eval(batch, worker);
      List<Branch> branches = new ArrayList<>(List.of(new Branch(null, values)));
      int[] open = nullRows(values);
      for (int i = 1; i < operands.size() && open.length > 0; i++) {
        values = operands.get(i).evalCompactly(batch.select(open), worker);
        branches.add(new Branch(open, values));
        open = values.isAllNull() ? open : take(open, nullRows(values));
      }
      return combined(branches, batch.size(), scale);
    };
  }

  private static int[] nullRows(Vector values) {
    long[] numbers = values.numbers();
    int[] rows = new int[numbers.length];
    int count = 0;
    for (int row = 0; row < rows.length; row++) {
      rows[count] = row;
      count += 1 - Bits.isNotNull(numbers[row]);
    }
    return Arrays.copyOf(rows, count);
  }

  /** A later branch overwrites the rows of earlier ones. */
  private static Vector combined(List<Branch> branches, int size, int scale) {
    List<Vector> parts = inOneForm(branches.stream().map(Branch::values).toList(), scale);
    Form form = Form.Plain.INTEGER;
    long[] numbers = new long[size];
    for (int i = 0; i < parts.size(); i++) {
      form = parts.get(i).isAllNull() ? form : parts.get(i).form();
      place(parts.get(i).numbers(), branches.get(i).rows, numbers);
    }
    return new Vector(numbers, form);
  }

  /** Decimals of different scales stay numbers. Other forms that differ share a dictionary. */
  private static List<Vector> inOneForm(List<Vector> parts, int scale) {
    List<Form> forms =
        parts.stream().filter(part -> !part.isAllNull()).map(Vector::form).distinct().toList();
    if (forms.size() <= 1) {
      return parts;
    }
    if (forms.stream()
        .allMatch(form -> form instanceof Form.Decimal d && d.paddedScale() <= scale)) {
      Form common = new Form.Decimal(scale, scale);
      return parts.stream()
          .map(part ->
              part.isAllNull() ? part : new Vector(NumberForms.unscaled(part, scale), common))
          .toList();
    }
    Vector all = Vectors.concat(parts);
    List<Vector> slices = new ArrayList<>();
    int from = 0;
    for (Vector part : parts) {
      slices.add(
          new Vector(Arrays.copyOfRange(all.numbers(), from, from + part.size()), all.form()));
      from += part.size();
    }
    return slices;
  }

  private static void place(long[] values, int @Nullable [] rows, long[] numbers) {
    if (rows != null) {
      int mask = Bits.rowMask(values);
      for (int i = 0; i < rows.length; i++) {
        numbers[rows[i]] = values[i & mask];
      }
    } else if (values.length == 1) {
      Arrays.fill(numbers, values[0]);
    } else {
      System.arraycopy(values, 0, numbers, 0, numbers.length);
    }
  }

  static int[] allRows(int size) {
    int[] rows = new int[size];
    for (int row = 0; row < size; row++) {
      rows[row] = row;
    }
    return rows;
  }

  static int[] take(int[] rows, int[] positions) {
    int[] taken = new int[positions.length];
    for (int i = 0; i < taken.length; i++) {
      taken[i] = rows[positions[i]];
    }
    return taken;
  }

  private static int[] except(int[] chosen, int size) {
    byte[] taken = new byte[size];
    for (int row : chosen) {
      taken[row] = 1;
    }
    int[] others = new int[size - chosen.length];
    for (int row = 0, count = 0; count < others.length; row++) {
      others[count] = row;
      count += 1 - taken[row];
    }
    return others;
  }
}
