package io.polarj.sql.batch.aggregate;

import io.polarj.sql.batch.vector.Form;
import io.polarj.sql.batch.vector.Groups;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.batch.vector.Worker;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.operator.Execution;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** SUM and AVG of floating-point numbers, which are added in the order of their rows. */
@NullMarked
final class DoubleSums implements GroupStates {
  private final boolean average;
  private long[] counts = {};
  private double[] sums = {};

  DoubleSums(boolean average) {
    this.average = average;
  }

  @Override
  public Partial reduce(List<Vector> arguments, Groups groups, Worker worker) {
    long[] bits = doubles(arguments.getFirst());
    int[] ids = groups.ids();
    worker.keep((long) (Long.BYTES + Integer.BYTES) * bits.length);
    return into -> {
      for (int row = 0; row < bits.length; row++) {
        if (bits[row] != Vector.NULL) {
          counts[into[ids[row]]]++;
          sums[into[ids[row]]] += Double.longBitsToDouble(bits[row]);
        }
      }
    };
  }

  private static long[] doubles(Vector values) {
    if (values.form() == Form.Plain.DOUBLE || values.form() == Form.Plain.FLOAT) {
      return values.numbers();
    }
    long[] bits = new long[values.size()];
    Arrays.setAll(
        bits,
        row ->
            values.get(row) instanceof Number number
                ? Double.doubleToRawLongBits(number.doubleValue())
                : Vector.NULL);
    return bits;
  }

  @Override
  public long bytesPerGroup() {
    return 2 * Long.BYTES;
  }

  @Override
  public void resize(int groups) {
    counts = Arrays.copyOf(counts, groups);
    sums = Arrays.copyOf(sums, groups);
  }

  @Override
  public Vector results(int groups, Execution context) {
    long[] bits = new long[groups];
    for (int group = 0; group < groups; group++) {
      if (!Double.isFinite(sums[group])) {
        throw SqlError.DATA_OUT_OF_RANGE.with("DOUBLE", average ? "avg" : "sum");
      }
      double result = average ? sums[group] / counts[group] : sums[group];
      bits[group] = counts[group] == 0 ? Vector.NULL : Double.doubleToRawLongBits(result);
    }
    return new Vector(bits, Form.Plain.DOUBLE);
  }
}
