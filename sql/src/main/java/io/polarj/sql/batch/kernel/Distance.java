package io.polarj.sql.batch.kernel;

import io.polarj.engine.codec.vector.VectorDistance;
import io.polarj.engine.schema.VectorMetric;
import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.batch.vector.Form;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.batch.vector.Worker;
import io.polarj.sql.expr.VectorValues;
import org.jspecify.annotations.NullMarked;

/** The distance of each row's VECTOR value from a constant one. Errors are left to rows. */
@NullMarked
public record Distance(VectorMetric metric, Kernel values, Kernel constant) implements Kernel {
  @Override
  public Vector eval(Batch batch, Worker worker) {
    if (!(constant.evalCompactly(batch, worker).get(0) instanceof byte[] origin)
        || !VectorValues.isVector(origin)) {
      throw new Unsuitable();
    }
    VectorDistance distance = new VectorDistance(metric, origin);
    Vector rows = values.eval(batch, worker);
    long[] results = new long[batch.size()];
    for (int row = 0; row < results.length; row++) {
      results[row] =
          switch (rows.get(row)) {
            case null -> Vector.NULL;
            case byte[] value when value.length == origin.length -> bits(distance.to(value));
            default -> throw new Unsuitable();
          };
    }
    return new Vector(results, Form.Plain.DOUBLE);
  }

  private static long bits(double distance) {
    Unsuitable.unless(Double.isFinite(distance));
    return Double.doubleToRawLongBits(distance);
  }
}
