package io.polarj.sql.exec;

import io.polarj.sql.expr.Temporals;
import io.polarj.sql.expr.Values;
import io.polarj.sql.value.temporal.TemporalParser;
import io.polarj.sql.value.type.NumericTypes;
import io.polarj.sql.value.type.ParameterContext;
import io.polarj.sql.value.type.ParameterType;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.temporal.Temporal;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The parameters of one execution, and the types for which its plan is made. */
record Parameters(Object[] values, ParameterType[] types) {
  static final Parameters NONE = of(new Object[0]);

  private static final Pattern INTEGER = Pattern.compile(" *+[+-]?\\d++ *+");
  private static final Pattern COUNT = Pattern.compile("\\s*+([+-]?)0*+(\\d*+)");
  private static final int MAX_COUNT_DIGITS = 18;
  private static final BigDecimal ALL_ROWS = new BigDecimal(Long.toUnsignedString(-1));
  private static final int MAX_DECIMAL_DIGITS = 65;

  /** Each parameter has the type of its value, as a literal does. */
  static Parameters of(Object[] values) {
    ParameterType[] types = new ParameterType[values.length];
    for (int i = 0; i < types.length; i++) {
      types[i] = ParameterType.of(values[i]);
    }
    return new Parameters(values, types);
  }

  /**
   * Reads each text as the number or time that its context calls for. A value that the context's
   * type cannot hold, such as 2.5 beside an integer, takes a wider type.
   */
  static Parameters inContext(Object[] values, List<ParameterContext> contexts) {
    Parameters parameters = of(values.clone());
    for (int i = 0; i < values.length; i++) {
      ParameterContext context = contexts.get(i);
      if (context == ParameterContext.MICROSECONDS && dependsOnContext(values[i])) {
        parameters.types[i] = parameters.types[i].withMicroseconds();
      } else if (values[i] instanceof String text) {
        switch (context) {
          case ANY, MICROSECONDS -> {}
          case INTEGER, UNSIGNED, DECIMAL, DOUBLE -> parameters.readNumber(i, text, context);
          case DATE, DATETIME -> parameters.readDate(i, text, context);
          case TIME -> parameters.readTime(i, text);
          case COUNT -> parameters.readCount(i, text);
        }
      } else if (values[i] instanceof byte[] bytes && context == ParameterContext.COUNT) {
        parameters.readCount(i, new String(bytes, StandardCharsets.ISO_8859_1));
      }
    }
    return parameters;
  }

  /** Whether {@link #inContext} can give the value another type than {@link #of} does. */
  static boolean dependsOnContext(Object value) {
    return Values.isString(value) || value instanceof Temporal || value instanceof Duration;
  }

  private void readNumber(int index, String text, ParameterContext context) {
    if (!Values.isNumber(text)) {
      types[index] = context.malformed();
      return;
    }
    BigDecimal number = Values.parseDecimal(text);
    if (context == ParameterContext.DOUBLE
        || number.precision() - number.scale() > MAX_DECIMAL_DIGITS) {
      set(index, Values.toDouble(text), ParameterContext.DOUBLE);
      return;
    }
    boolean integer = context != ParameterContext.DECIMAL && INTEGER.matcher(text).matches();
    int bits = number.toBigInteger().bitLength();
    if (integer && context == ParameterContext.INTEGER && bits < Long.SIZE) {
      set(index, number.longValue(), context);
    } else if (integer
        && context == ParameterContext.UNSIGNED
        && number.signum() >= 0
        && bits <= Long.SIZE) {
      set(index, Values.unsigned(number.longValue()), context);
    } else {
      set(index, NumericTypes.literal(number), ParameterContext.DECIMAL);
    }
  }

  /** As in MySQL, a negative count is read as unsigned, and so means all rows. */
  private void readCount(int index, String text) {
    Matcher count = COUNT.matcher(text);
    String digits = count.lookingAt() ? count.group(2) : "";
    if (digits.isEmpty()) {
      set(index, 0L, ParameterContext.COUNT);
    } else if (digits.length() > MAX_COUNT_DIGITS || count.group(1).equals("-")) {
      set(index, ALL_ROWS, ParameterContext.DECIMAL);
    } else {
      set(index, Long.parseLong(digits), ParameterContext.COUNT);
    }
  }

  /** Text stays text if it has a time zone offset, or must be rounded as sql_mode says. */
  private void readDate(int index, String text, ParameterContext context) {
    TemporalParser.ParsedDate date = TemporalParser.date(text);
    if (date == null || date.truncated() || date.fields().isPastEndOfMonth()) {
      types[index] = context.malformed();
    } else if (date.offset() == null && date.fields().time().toNanoOfDay() % 1000 == 0) {
      if (date.hasTime() || context == ParameterContext.DATETIME) {
        set(index, date.fields().toValue(), ParameterContext.DATETIME);
      } else {
        set(index, date.fields().toValue().toLocalDate(), context);
      }
    }
  }

  private void readTime(int index, String text) {
    TemporalParser.ParsedTime time = TemporalParser.time(text);
    if (time == null
        || time.truncated()
        || time.date() != null
        || time.value().toNanosPart() % 1000 != 0
        || !Temporals.inRange(time.value())) {
      types[index] = ParameterContext.TIME.malformed();
    } else {
      set(index, time.value(), ParameterContext.TIME);
    }
  }

  private void set(int index, Object value, ParameterContext kind) {
    values[index] = value;
    types[index] = kind.type();
  }
}
