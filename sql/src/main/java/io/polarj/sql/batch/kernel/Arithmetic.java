package io.polarj.sql.batch.kernel;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.batch.vector.Form;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.batch.vector.Worker;
import io.polarj.sql.value.type.MySqlTypes;
import io.polarj.sql.value.type.NumericTypes;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.NullMarked;

/**
 * The operators of {@code Numbers} for numeric operands, as long as results fit into 64 bits. At
 * most one operand is a constant.
 */
@NullMarked
public record Arithmetic(SqlKind operator, Kernel left, Kernel right, ColumnType type)
    implements Kernel {
  /** Beyond this many decimals, the row operators may cut a result. */
  private static final int MAX_PADDED_SCALE = NumericTypes.MAX_DIGITS - 20;

  public static boolean supports(SqlKind operator, ColumnType type) {
    return switch (operator) {
      case PLUS, MINUS, TIMES -> true;
      case DIVIDE -> NumericTypes.isApproximate(type);
      case MOD -> MySqlTypes.isInteger(type);
      default -> false;
    };
  }

  /** Pads decimals with zeros to at least that scale. */
  public static Kernel padded(Kernel operand, int scale) {
    return (batch, worker) -> {
      Vector vector = operand.eval(batch, worker);
      Form.Decimal form = NumberForms.decimal(vector);
      return new Vector(
          vector.numbers(), new Form.Decimal(form.scale(), Math.max(scale, form.paddedScale())));
    };
  }

  @Override
  public Vector eval(Batch batch, Worker worker) {
    Vector a = left.evalCompactly(batch, worker);
    Vector b = right.evalCompactly(batch, worker);
    if (NumericTypes.isApproximate(type)) {
      return new Vector(doubles(NumberForms.doubles(a), NumberForms.doubles(b)), Form.Plain.DOUBLE);
    }
    if (type.kind() == TypeKind.DECIMAL) {
      return decimals(a, b);
    }
    Unsuitable.unless(a.form() == Form.Plain.INTEGER && b.form() == Form.Plain.INTEGER);
    Vector result = Vector.integers(integers(a.numbers(), b.numbers()));
    Unsuitable.unless(!type.unsigned() || result.min() >= 0);
    return result;
  }

  private Vector decimals(Vector a, Vector b) {
    Form.Decimal x = NumberForms.decimal(a);
    Form.Decimal y = NumberForms.decimal(b);
    if (operator == SqlKind.TIMES) {
      int padded = x.paddedScale() + y.paddedScale();
      Unsuitable.unless(padded <= MAX_PADDED_SCALE);
      return new Vector(
          integers(a.numbers(), b.numbers()), new Form.Decimal(x.scale() + y.scale(), padded));
    }
    int scale = Math.max(x.scale(), y.scale());
    int padded = Math.max(x.paddedScale(), y.paddedScale());
    Unsuitable.unless(padded <= MAX_PADDED_SCALE);
    return new Vector(
        integers(NumberForms.unscaled(a, scale), NumberForms.unscaled(b, scale)),
        new Form.Decimal(scale, padded));
  }

  private long[] integers(long[] a, long[] b) {
    long[] results = new long[Math.max(a.length, b.length)];
    int maskOfA = Bits.rowMask(a);
    int maskOfB = Bits.rowMask(b);
    SqlKind kind = operator;
    try {
      for (int row = 0; row < results.length; row++) {
        long x = a[row & maskOfA];
        long y = b[row & maskOfB];
        if (x == Vector.NULL || y == Vector.NULL) {
          results[row] = Vector.NULL;
          continue;
        }
        long result;
        if (kind == SqlKind.TIMES) {
          result = Math.multiplyExact(x, y);
        } else if (kind == SqlKind.PLUS) {
          result = Math.addExact(x, y);
        } else {
          result = kind == SqlKind.MINUS ? Math.subtractExact(x, y) : x % y;
        }
        Unsuitable.unless(result != Vector.NULL);
        results[row] = result;
      }
    } catch (ArithmeticException _) {
      throw new Unsuitable();
    }
    return results;
  }

  private long[] doubles(long[] a, long[] b) {
    long[] results = new long[Math.max(a.length, b.length)];
    int maskOfA = Bits.rowMask(a);
    int maskOfB = Bits.rowMask(b);
    for (int row = 0; row < results.length; row++) {
      if (a[row & maskOfA] == Vector.NULL || b[row & maskOfB] == Vector.NULL) {
        results[row] = Vector.NULL;
        continue;
      }
      double x = Double.longBitsToDouble(a[row & maskOfA]);
      double y = Double.longBitsToDouble(b[row & maskOfB]);
      double result =
          switch (operator) {
            case PLUS -> x + y;
            case MINUS -> x - y;
            case TIMES -> x * y;
            default -> x / y;
          };
      Unsuitable.unless(Double.isFinite(result));
      results[row] = Double.doubleToRawLongBits(result);
    }
    return results;
  }
}
