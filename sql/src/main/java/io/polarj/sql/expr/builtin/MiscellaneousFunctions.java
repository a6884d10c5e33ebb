package io.polarj.sql.expr.builtin;

import static io.polarj.sql.expr.function.Volatility.VOLATILE;

import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.Truth;
import io.polarj.sql.expr.Values;
import io.polarj.sql.expr.convert.Coercion;
import io.polarj.sql.expr.function.CallCompiler;
import io.polarj.sql.expr.function.FunctionRegistry;
import io.polarj.sql.value.type.MySqlTypes;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.calcite.rex.RexCall;

/** General-purpose functions that belong to no larger family. */
public final class MiscellaneousFunctions {
  private static final List<String> BYTE_UNITS =
      List.of("bytes", "KiB", "MiB", "GiB", "TiB", "PiB", "EiB");
  private static final double[] BYTE_SIZES = {1, 0x1p10, 0x1p20, 0x1p30, 0x1p40, 0x1p50, 0x1p60};
  private static final List<String> TIME_UNITS =
      List.of("ps", "ns", "us", "ms", "s", "min", "h", "d");
  private static final double[] TIME_SIZES = {1, 1e3, 1e6, 1e9, 1e12, 60e12, 3600e12, 86400e12};

  /** As in MySQL, the count starts at the start time in seconds, shifted by 24 bits. */
  @SuppressWarnings("TimeInStaticInitializer") // Any time of this run will do.
  private static final AtomicLong SHORT_UUIDS =
      new AtomicLong(Instant.now().getEpochSecond() << 24);

  private MiscellaneousFunctions() {}

  public static void register() {
    FunctionRegistry.dynamic(
        "BENCHMARK",
        VOLATILE,
        2,
        2,
        FunctionRegistry.always(MySqlTypes.BIGINT),
        (CallCompiler) MiscellaneousFunctions::benchmark);
    FunctionRegistry.dynamic(
        "UUID_SHORT",
        VOLATILE,
        0,
        0,
        FunctionRegistry.always(MySqlTypes.UNSIGNED_BIGINT),
        (a, c) ->
            Values.unsigned(
                (Values.toBits(c.session().functions().systemVariable("server_id")) << 56)
                    + SHORT_UUIDS.getAndIncrement()));
    FunctionRegistry.lenient("NAME_CONST", 2, 2, types -> types.get(1), (a, c) -> a[1]);
    CallCompiler.define(
        "FORMAT_BYTES",
        FunctionRegistry.text(11),
        List.of(Coercion.DOUBLE),
        (a, c) -> withUnit((Double) a[0], BYTE_SIZES, BYTE_UNITS, "%4d %s"));
    CallCompiler.define(
        "FORMAT_PICO_TIME",
        FunctionRegistry.text(11),
        List.of(Coercion.DOUBLE),
        (a, c) -> withUnit((Double) a[0], TIME_SIZES, TIME_UNITS, "%3d %s"));
    FunctionRegistry.strict(
        "IS_IPV4_COMPAT",
        1,
        1,
        FunctionRegistry.always(MySqlTypes.TRUTH),
        (a, c) -> Truth.of(embeddedIpv4(a[0], 0) > 1));
    FunctionRegistry.strict(
        "IS_IPV4_MAPPED",
        1,
        1,
        FunctionRegistry.always(MySqlTypes.TRUTH),
        (a, c) -> Truth.of(embeddedIpv4(a[0], 0xffff) >= 0));
  }

  private static Expr benchmark(RexCall call, List<Expr> operands) {
    Expr count = Coercion.DOUBLE.apply(call.getOperands().getFirst(), operands.getFirst());
    return (row, context) -> {
      if (!(count.eval(row, context) instanceof Double times) || times < 0) {
        return null;
      }
      for (long i = Math.round(times); i > 0; i--) {
        context.settings().checkInterrupted();
        operands.get(1).eval(row, context);
      }
      return 0L;
    };
  }

  private static String withUnit(
      double value, double[] sizes, List<String> units, String smallestFormat) {
    int unit = sizes.length - 1;
    while (unit > 0 && Math.abs(value) < sizes[unit]) {
      unit--;
    }
    double scaled = value / sizes[unit];
    return unit == 0
        ? String.format(Locale.ROOT, smallestFormat, (long) value, units.getFirst())
        : String.format(
            Locale.ROOT, Math.abs(scaled) < 1e5 ? "%4.2f %s" : "%4.2e %s", scaled, units.get(unit));
  }

  /** The last 32 bits of a binary IPv6 address whose other bits equal the prefix, or else -1. */
  private static long embeddedIpv4(Object value, int prefix) {
    if (!(value instanceof byte[] bytes) || bytes.length != 16) {
      return -1;
    }
    ByteBuffer address = ByteBuffer.wrap(bytes);
    return address.getLong() == 0 && address.getInt() == prefix
        ? Integer.toUnsignedLong(address.getInt())
        : -1;
  }
}
