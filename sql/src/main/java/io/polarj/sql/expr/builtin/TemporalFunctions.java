package io.polarj.sql.expr.builtin;

import static io.polarj.sql.expr.convert.Coercion.DATETIME;
import static io.polarj.sql.expr.convert.Coercion.DATE_FIELDS;
import static io.polarj.sql.expr.convert.Coercion.DECIMAL;
import static io.polarj.sql.expr.convert.Coercion.INTEGER;
import static io.polarj.sql.expr.convert.Coercion.SCALAR;
import static io.polarj.sql.expr.convert.Coercion.TEXT;
import static io.polarj.sql.expr.convert.Coercion.TIME;
import static io.polarj.sql.expr.function.CallCompiler.define;
import static io.polarj.sql.expr.function.CallCompiler.defineOptional;
import static io.polarj.sql.expr.function.FunctionRegistry.alias;
import static io.polarj.sql.expr.function.FunctionRegistry.always;
import static io.polarj.sql.expr.function.FunctionRegistry.dynamic;
import static io.polarj.sql.expr.function.FunctionRegistry.strict;
import static io.polarj.sql.expr.function.FunctionRegistry.text;
import static io.polarj.sql.expr.function.Volatility.STABLE;
import static io.polarj.sql.expr.function.Volatility.VOLATILE;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.context.EvalSettings;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.Temporals;
import io.polarj.sql.expr.Values;
import io.polarj.sql.expr.convert.TemporalConversion;
import io.polarj.sql.expr.function.CallCompiler;
import io.polarj.sql.expr.function.FunctionDef;
import io.polarj.sql.expr.function.MySqlFunction;
import io.polarj.sql.expr.function.Operands;
import io.polarj.sql.expr.function.TemporalTypes;
import io.polarj.sql.expr.function.Volatility;
import io.polarj.sql.metadata.variable.SqlMode;
import io.polarj.sql.metadata.variable.TimeZones;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.value.temporal.DateFields;
import io.polarj.sql.value.temporal.DateFormatParser;
import io.polarj.sql.value.temporal.DateFormatter;
import io.polarj.sql.value.temporal.TemporalParser;
import io.polarj.sql.value.temporal.TimeNames;
import io.polarj.sql.value.type.MySqlTypes;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.function.BiFunction;
import org.apache.calcite.rex.RexCall;

/** Functions that read the clock, and that construct, format and convert dates and times. */
public final class TemporalFunctions {

  /** The end of MySQL's Unix time: 3001-01-18 23:59:59 UTC. */
  private static final long MAX_UNIX_SECONDS = 32_536_771_199L;

  private TemporalFunctions() {}

  public static void register() {
    clocks();
    constructors();
    formats();
    zones();
    DateParts.register();
    DateArithmetic.register();
  }

  private static void clocks() {
    FunctionDef.NOW_NAMES.forEach(name -> clock(name, STABLE, TypeKind.DATETIME, Temporals::now));
    clock("CURDATE", STABLE, TypeKind.DATE, Temporals::now);
    clock("CURTIME", STABLE, TypeKind.TIME, Temporals::now);
    alias("CURRENT_DATE", "CURDATE");
    alias("CURRENT_TIME", "CURTIME");
    clock("UTC_TIMESTAMP", STABLE, TypeKind.DATETIME, Temporals::utcNow);
    clock("UTC_DATE", STABLE, TypeKind.DATE, Temporals::utcNow);
    clock("UTC_TIME", STABLE, TypeKind.TIME, Temporals::utcNow);
    clock(
        "SYSDATE",
        VOLATILE,
        TypeKind.DATETIME,
        (c, digits) -> Temporals.truncated(LocalDateTime.now(c.settings().timeZone()), digits));
  }

  private static void clock(
      String name,
      Volatility volatility,
      TypeKind kind,
      BiFunction<EvalContext, Integer, LocalDateTime> clock) {
    dynamic(
        name,
        volatility,
        0,
        kind == TypeKind.DATE ? 0 : 1,
        TemporalTypes.ofPrecision(kind, name),
        CallCompiler.of(
            List.of(INTEGER),
            (a, c) -> clock.apply(c, a.length == 0 ? 0 : Math.clamp((Long) a[0], 0, 6))));
  }

  private static void constructors() {
    define("DATE", always(MySqlTypes.DATE), List.of(SCALAR), (a, c) -> a[0]);
    define("TIME", TemporalTypes.ofArguments(TypeKind.TIME, 1), List.of(TIME), (a, c) -> a[0]);
    FunctionDef.TypeRule time =
        a -> MySqlTypes.temporal(TypeKind.TIME, TemporalTypes.secondDigits(a.getLast()));
    define(
        "SEC_TO_TIME",
        time,
        List.of(DECIMAL),
        (a, c) -> TemporalConversion.clamped(seconds(a[0]), c));
    define(
        "MAKETIME",
        time,
        List.of(INTEGER, INTEGER, DECIMAL),
        (a, c) -> makeTime((Long) a[0], (Long) a[1], seconds(a[2]), c));
  }

  private static Duration seconds(Object value) {
    BigDecimal seconds = (BigDecimal) value;
    return Duration.ofSeconds(
        Math.clamp(Values.clamp(seconds), -MAX_UNIX_SECONDS, MAX_UNIX_SECONDS + 1),
        seconds.remainder(BigDecimal.ONE).movePointRight(9).longValue());
  }

  private static Duration makeTime(
      long hours, long minutes, Duration seconds, EvalContext context) {
    if (minutes < 0 || minutes > 59 || seconds.isNegative() || seconds.toMinutes() > 0) {
      return null;
    }
    Duration size =
        seconds
            .plusMinutes(minutes)
            .plusHours(Math.abs(Math.clamp(hours, -Integer.MAX_VALUE, Integer.MAX_VALUE)));
    return TemporalConversion.clamped(hours < 0 ? size.negated() : size, context);
  }

  private static void formats() {
    define(
        "DATE_FORMAT",
        text(255),
        List.of(DATE_FIELDS, TEXT),
        (a, c) -> format((DateFields) a[0], (String) a[1], c));
    define(
        "TIME_FORMAT",
        text(255),
        List.of(TIME, TEXT),
        (a, c) -> DateFormatter.format((Duration) a[0], (String) a[1]));
    define(
        "GET_FORMAT",
        text(17),
        List.of(TEXT, TEXT),
        (a, c) -> DateFormatter.standardFormat((String) a[0], (String) a[1]));
    CallCompiler parse =
        (call, operands) -> {
          boolean timeOnly = MySqlTypes.columnType(call.getType()).kind() == TypeKind.TIME;
          return CallCompiler.of(
                  List.of(TEXT), (a, c) -> strToDate((String) a[0], (String) a[1], timeOnly, c))
              .compile(call, operands);
        };
    strict("STR_TO_DATE", 2, 2, (FunctionDef.ValueRule) TemporalTypes::ofStrToDate, parse);
  }

  static String format(DateFields date, String format, EvalContext context) {
    return DateFormatter.format(
        date, format, TimeNames.of(context.settings().variable(Variables.LC_TIME_NAMES)));
  }

  private static Object strToDate(
      String text, String format, boolean timeOnly, EvalContext context) {
    TemporalParser.ParsedDate parsed = DateFormatParser.parse(text, format);
    if (parsed == null || !(timeOnly || isAcceptable(parsed.fields(), context.settings()))) {
      context.warnOrThrow(SqlError.WRONG_VALUE_FOR_TYPE, "datetime", text, "str_to_date");
      return null;
    }
    if (parsed.truncated()) {
      context.warnOrThrow(SqlError.TRUNCATED_WRONG_VALUE, timeOnly ? "time" : "datetime", text);
    }
    return parsed.fields().toValue();
  }

  /** In STR_TO_DATE, NO_ZERO_DATE forbids a zero in any part. */
  private static boolean isAcceptable(DateFields date, EvalSettings settings) {
    return TemporalConversion.hasAllowedDay(date, settings)
        && TemporalConversion.isAllowed(date, settings)
        && !((date.year() == 0 || date.hasZeroPart()) && settings.sqlMode(SqlMode.NO_ZERO_DATE));
  }

  private static void zones() {
    define(
        "CONVERT_TZ",
        TemporalTypes.ofArguments(TypeKind.DATETIME, 1),
        List.of(DATETIME, TEXT, TEXT),
        (a, c) ->
            convertZone(
                (LocalDateTime) a[0],
                TimeZones.find((String) a[1]),
                TimeZones.find((String) a[2])));
    dynamic(
        MySqlFunction.AT_UTC,
        STABLE,
        1,
        1,
        TemporalFunctions::typeAtUtc,
        (CallCompiler) TemporalFunctions::atUtc);
    CallCompiler unixTime =
        (call, operands) ->
            operands.isEmpty()
                ? (row, c) -> c.settings().statementTime().getEpochSecond()
                : CallCompiler.of(List.of(SCALAR), (a, c) -> unixTimestamp(a[0], c))
                    .compile(
                        call,
                        List.of(
                            Operands.instant(call.getOperands().getFirst(), operands.getFirst())));
    dynamic(
        "UNIX_TIMESTAMP",
        STABLE,
        0,
        1,
        (FunctionDef.ValueRule) TemporalTypes::ofUnixTimestamp,
        unixTime);
    defineOptional(
        "FROM_UNIXTIME",
        a ->
            a.size() == 2
                ? text(255).infer(a)
                : MySqlTypes.temporal(TypeKind.DATETIME, TemporalTypes.secondDigits(a.getFirst())),
        List.of(DECIMAL, TEXT),
        TemporalFunctions::fromUnixTime);
  }

  private static ColumnType typeAtUtc(List<ColumnType> arguments) {
    ColumnType type = arguments.getFirst();
    if (type.kind() != TypeKind.TIMESTAMP && !type.equals(MySqlTypes.NULL)) {
      throw SqlError.INVALID_CAST.with("TIMESTAMP WITH TIME ZONE");
    }
    return MySqlTypes.temporal(TypeKind.DATETIME, type.scale());
  }

  private static Expr atUtc(RexCall call, List<Expr> operands) {
    Expr timestamp = Operands.instant(call.getOperands().getFirst(), operands.getFirst());
    return (row, context) ->
        switch (timestamp.eval(row, context)) {
          case Instant instant -> LocalDateTime.ofInstant(instant, ZoneOffset.UTC);
          case LocalDateTime local -> Temporals.utc(local, context.settings().timeZone());
          case null, default -> null;
        };
  }

  private static boolean isUnixTime(Instant instant) {
    return instant.getEpochSecond() > 0 && instant.getEpochSecond() <= MAX_UNIX_SECONDS;
  }

  private static LocalDateTime convertZone(LocalDateTime time, ZoneId from, ZoneId to) {
    if (from == null || to == null) {
      return null;
    }
    Instant instant = Temporals.utc(time, from).toInstant(ZoneOffset.UTC);
    return isUnixTime(instant) ? LocalDateTime.ofInstant(instant, to) : time;
  }

  private static Number unixTimestamp(Object value, EvalContext context) {
    if (value instanceof Instant instant) {
      return isUnixTime(instant)
          ? Temporals.withFraction(instant.getEpochSecond(), instant.getNano())
          : (Number) 0L;
    }
    DateFields date = TemporalConversion.completeFields(value, context);
    return unixTimestamp(
        date == null || date.isPastEndOfMonth()
            ? Instant.EPOCH
            : Temporals.utc(date.toDateTime(), context.settings().timeZone())
                .toInstant(ZoneOffset.UTC),
        context);
  }

  private static Object fromUnixTime(Object[] arguments, EvalContext context) {
    Duration elapsed =
        (Duration) TemporalConversion.rounded(seconds(arguments[0]), 6, context.settings());
    if (elapsed.isNegative() || elapsed.toSeconds() > MAX_UNIX_SECONDS) {
      return null;
    }
    LocalDateTime time =
        LocalDateTime.ofInstant(Instant.EPOCH.plus(elapsed), context.settings().timeZone());
    return arguments.length == 1
        ? time
        : format(DateFields.of(time), (String) arguments[1], context);
  }
}
