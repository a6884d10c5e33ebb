package io.polarj.sql.batch.kernel;

import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.batch.vector.Form;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.value.type.MySqlTypes;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.NullMarked;

/** Reads fields, and converts them as {@code RexCompiler} does for an expression's operands. */
@NullMarked
public final class FieldKernels {
  private FieldKernels() {}

  /** The field as rows hold it. */
  public static Kernel stored(int field) {
    return (batch, _) -> batch.field(field);
  }

  public static Kernel operand(int field, ColumnType type) {
    if (MySqlTypes.isUnsigned64(type)) {
      return (batch, _) -> {
        Vector bits = batch.field(field);
        Unsuitable.unless(bits.form() == Form.Plain.INTEGER && bits.min() >= 0);
        return bits;
      };
    }
    return switch (type.kind()) {
      case FLOAT ->
          (batch, _) -> {
            Unsuitable.unless(batch.field(field).form() == Form.Plain.FLOAT);
            return new Vector(batch.field(field).numbers(), Form.Plain.DOUBLE);
          };
      case TIMESTAMP ->
          (batch, worker) -> local(batch.field(field), worker.execution().settings().timeZone());
      default -> stored(field);
    };
  }

  /** Only for times that all have the same offset, and without the zero date. */
  private static Vector local(Vector utc, ZoneId zone) {
    long min = utc.min();
    long max = utc.max();
    Unsuitable.unless(utc.form() == Form.Plain.DATETIME && min >= 0 && min <= max);
    Instant first = Instant.EPOCH.plus(min, ChronoUnit.MICROS);
    ZoneOffsetTransition change = zone.getRules().nextTransition(first);
    Unsuitable.unless(
        change == null || change.getInstant().isAfter(Instant.EPOCH.plus(max, ChronoUnit.MICROS)));
    long offset = zone.getRules().getOffset(first).getTotalSeconds() * Form.MICROS_PER_SECOND;
    if (offset == 0) {
      return utc;
    }
    long[] micros = utc.numbers().clone();
    for (int row = 0; row < micros.length; row++) {
      micros[row] += micros[row] == Vector.NULL ? 0 : offset;
    }
    return new Vector(micros, Form.Plain.DATETIME);
  }

  /** Numbers the days, hours or other periods of that many microseconds in which times lie. */
  public static Kernel periods(Kernel times, ToLongFunction<Execution> periodMicros) {
    return (batch, worker) -> {
      Vector vector = times.eval(batch, worker);
      Unsuitable.unless(vector.form() == Form.Plain.DATETIME);
      long period = periodMicros.applyAsLong(worker.execution());
      long[] micros = vector.numbers();
      long[] periods = new long[micros.length];
      // Neighbouring rows mostly share their period, which saves the division.
      long current = 0;
      for (int row = 0; row < micros.length; row++) {
        if (micros[row] == Vector.NULL) {
          periods[row] = Vector.NULL;
          continue;
        }
        if (Long.compareUnsigned(micros[row] - current * period, period) >= 0) {
          current = Math.floorDiv(micros[row], period);
        }
        periods[row] = current;
      }
      return Vector.integers(periods);
    };
  }
}
