package io.polarj.sql.expr.vector;

import static io.polarj.sql.expr.function.FunctionRegistry.alias;
import static io.polarj.sql.expr.function.FunctionRegistry.always;
import static io.polarj.sql.expr.function.FunctionRegistry.strict;
import static io.polarj.sql.expr.function.FunctionRegistry.text;

import io.polarj.engine.codec.vector.VectorDistance;
import io.polarj.engine.schema.VectorMetric;
import io.polarj.sql.error.VectorError;
import io.polarj.sql.expr.ValueText;
import io.polarj.sql.expr.Values;
import io.polarj.sql.expr.VectorValues;
import io.polarj.sql.expr.function.FunctionDef;
import io.polarj.sql.value.type.MySqlTypes;
import io.polarj.sql.value.type.VectorType;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Registers the functions. */
@NullMarked
public final class VectorFunctions {
  /** The binder gives it the metric of an argument's index. */
  public static final String BY_INDEX = "VEC_DISTANCE";

  /** Its third argument names the metric. */
  public static final String BY_NAME = "DISTANCE";

  /** MySQL 8.4 has none of these, so a stored function of the same name takes precedence. */
  public static final Set<String> NAMES =
      Set.of(
          "STRING_TO_VECTOR",
          "TO_VECTOR",
          "VECTOR_TO_STRING",
          "FROM_VECTOR",
          "VECTOR_DIM",
          BY_NAME,
          "VECTOR_DISTANCE",
          "VEC_FROMTEXT",
          "VEC_TOTEXT",
          BY_INDEX,
          "VEC_DISTANCE_EUCLIDEAN",
          "VEC_DISTANCE_COSINE");

  private static final MathContext SIX_DIGITS = new MathContext(6, RoundingMode.HALF_EVEN);

  private VectorFunctions() {}

  public static void register() {
    parser("STRING_TO_VECTOR");
    parser("VEC_FROMTEXT");
    printer("VECTOR_TO_STRING", VectorFunctions::scientific);
    printer("VEC_TOTEXT", component -> ValueText.floating((float) component));
    strict(
        "VECTOR_DIM",
        1,
        1,
        always(MySqlTypes.INT),
        (a, _) -> (long) VectorValues.argument(a[0], "vector_dim").length / Float.BYTES);
    distance(BY_NAME, 3, arguments -> metric(arguments[2]));
    distance("VEC_DISTANCE_EUCLIDEAN", 2, _ -> VectorMetric.EUCLIDEAN);
    distance("VEC_DISTANCE_COSINE", 2, _ -> VectorMetric.COSINE);
    distance(
        BY_INDEX,
        2,
        _ -> {
          throw VectorError.METRIC_WITHOUT_INDEX.with();
        });
    alias("TO_VECTOR", "STRING_TO_VECTOR");
    alias("FROM_VECTOR", "VECTOR_TO_STRING");
    alias("VECTOR_DISTANCE", BY_NAME);
  }

  private static void parser(String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    strict(
        name,
        1,
        1,
        always(VectorType.LARGEST),
        (a, _) -> VectorValues.parse(Values.toText(a[0]), lower));
  }

  private static void printer(String name, Function<Float, String> format) {
    String lower = name.toLowerCase(Locale.ROOT);
    strict(
        name,
        1,
        1,
        text(Integer.MAX_VALUE),
        (a, _) -> {
          StringJoiner text = new StringJoiner(",", "[", "]");
          for (float component :
              VectorValues.finiteComponents(VectorValues.argument(a[0], lower))) {
            text.add(format.apply(component));
          }
          return text.toString();
        });
  }

  /** As C's {@code %.5e}. Java's would round a number that it has already rounded once. */
  private static String scientific(float component) {
    BigDecimal rounded = new BigDecimal(Math.abs(component)).round(SIX_DIGITS);
    String digits = rounded.unscaledValue() + "00000";
    int exponent = rounded.precision() - rounded.scale() - 1;
    return (Float.compare(component, 0) < 0 ? "-" : "")
        + digits.charAt(0)
        + '.'
        + digits.substring(1, 6)
        + (exponent < 0 ? "e-" : "e+")
        + (Math.abs(exponent) < 10 ? "0" : "")
        + Math.abs(exponent);
  }

  private static VectorMetric metric(Object name) {
    return VectorMetric.find(Values.toText(name))
        .orElseThrow(() -> VectorError.UNKNOWN_METRIC.with("distance"));
  }

  private static void distance(String name, int count, Function<Object[], VectorMetric> metric) {
    String lower = name.toLowerCase(Locale.ROOT);
    FunctionDef.Implementation body =
        (a, _) -> {
          byte[] first = VectorValues.argument(a[0], lower);
          byte[] second = VectorValues.argument(a[1], lower);
          VectorValues.requireSameLength(first.length, second.length, lower);
          double distance = new VectorDistance(metric.apply(a), first).to(second);
          if (!Double.isFinite(distance)) {
            throw VectorValues.notFinite();
          }
          return distance;
        };
    strict(name, count, count, always(MySqlTypes.DOUBLE), body);
  }
}
