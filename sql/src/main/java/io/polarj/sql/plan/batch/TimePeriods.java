package io.polarj.sql.plan.batch;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.batch.kernel.FieldKernels;
import io.polarj.sql.batch.kernel.Kernel;
import io.polarj.sql.batch.vector.Form;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.compile.RexCompiler;
import io.polarj.sql.expr.function.Volatility;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds out that an expression depends only on the day, hour or minute of a time, as {@code
 * DATE(at)} does. It then has few distinct inputs, although every time differs.
 */
@NullMarked
final class TimePeriods {
  private static final long MINUTE = 60 * Form.MICROS_PER_SECOND;
  private static final long HOUR = 60 * MINUTE;
  private static final long DAY = Form.MICROS_PER_DAY;

  private static final Set<String> OF_DAY =
      Set.of(
          """
          DATE YEAR QUARTER MONTH DAY DAYOFMONTH DAYOFWEEK DAYOFYEAR WEEKDAY WEEK WEEKOFYEAR
          YEARWEEK YEAR_MONTH DAYNAME MONTHNAME TO_DAYS LAST_DAY\
          """
              .split("\\s"));

  private final int field;
  private final RexCompiler compiler;
  private final List<ToLongFunction<Execution>> periods = new ArrayList<>();
  private @Nullable ColumnType type;

  private TimePeriods(int field, RexCompiler compiler) {
    this.field = field;
    this.compiler = compiler;
  }

  /** A kernel whose equal results mean that the expression sees no difference in the field. */
  static Kernel determinant(RexNode expression, int field, RexCompiler compiler) {
    TimePeriods search = new TimePeriods(field, compiler);
    Kernel exact = FieldKernels.stored(field);
    if (!search.readsOnlyPeriods(expression) || search.type == null) {
      return exact;
    }
    List<ToLongFunction<Execution>> periods = List.copyOf(search.periods);
    return FieldKernels.periods(
            FieldKernels.operand(field, search.type),
            worker ->
                periods.stream().mapToLong(each -> each.applyAsLong(worker)).min().orElseThrow())
        .orElse(exact);
  }

  private boolean readsOnlyPeriods(RexNode node) {
    if (!(node instanceof RexCall call)) {
      return !isField(node);
    }
    List<RexNode> operands = call.getOperands();
    for (int i = 0; i < operands.size(); i++) {
      if (!(isField(operands.get(i)) ? addPeriod(call, i) : readsOnlyPeriods(operands.get(i)))) {
        return false;
      }
    }
    return true;
  }

  private boolean isField(RexNode node) {
    return node instanceof RexInputRef reference && reference.getIndex() == field;
  }

  private boolean addPeriod(RexCall call, int position) {
    type = MySqlTypes.columnType(call.getOperands().get(position).getType());
    ToLongFunction<Execution> period =
        type.kind() == TypeKind.DATETIME || type.kind() == TypeKind.TIMESTAMP
            ? period(call, position)
            : null;
    return period != null && periods.add(period);
  }

  private @Nullable ToLongFunction<Execution> period(RexCall call, int position) {
    String name = call.getOperator().getName();
    if (name.equals("EXTRACT") && position == 1) {
      return byText(call.getOperands().get(0), TimePeriods::ofUnit);
    } else if (position != 0) {
      return null;
    } else if (name.equals("DATE_FORMAT")) {
      return byText(call.getOperands().get(1), TimePeriods::ofFormat);
    }
    boolean toDate =
        call.isA(SqlKind.CAST) && MySqlTypes.columnType(call.getType()).kind() == TypeKind.DATE;
    long micros = toDate ? DAY : ofUnit(name);
    return micros == 1 ? null : _ -> micros;
  }

  /** The text may be a parameter, whose value the plan does not know. */
  private @Nullable ToLongFunction<Execution> byText(RexNode text, ToLongFunction<String> period) {
    if (!Volatility.isConstant(text)) {
      return null;
    }
    Expr value = compiler.compile(text);
    return worker ->
        value.eval(Execution.NO_ROW, worker) instanceof String known
            ? period.applyAsLong(known)
            : 1;
  }

  /** For a function or a unit of EXTRACT. */
  private static long ofUnit(String name) {
    return OF_DAY.contains(name)
        ? DAY
        : name.equals("HOUR") ? HOUR : name.equals("MINUTE") ? MINUTE : 1;
  }

  private static long ofFormat(String format) {
    long period = DAY;
    for (int at = format.indexOf('%');
        at >= 0 && at + 1 < format.length();
        at = format.indexOf('%', at + 2)) {
      period =
          Math.min(
              period,
              switch (format.charAt(at + 1)) {
                case 'H', 'k', 'h', 'I', 'l', 'p' -> HOUR;
                case 'i' -> MINUTE;
                case 's', 'S', 'r', 'T', 'f' -> 1;
                default -> DAY;
              });
    }
    return period;
  }
}
