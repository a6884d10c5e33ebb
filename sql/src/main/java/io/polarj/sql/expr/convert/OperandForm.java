package io.polarj.sql.expr.convert;

import io.polarj.sql.value.type.MySqlTypes;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.apache.calcite.avatica.util.ByteString;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlSpecialOperator;
import org.jspecify.annotations.NullMarked;

/**
 * The properties of an operand's syntax that change its conversions. {@code '9:30'} equals a TIME
 * column and never {@code TIME(x)}, and {@code 0x41} is the number 65 only as a literal.
 *
 * <p>Conversions learn an operand's form only as this record, and any expression can be {@link
 * #mark marked} with any form. One expression can therefore replace another with the same values.
 */
@NullMarked
public record OperandForm(Source source, Text text) {
  public static final OperandForm COLUMN = new OperandForm(Source.COLUMN, Text.PLAIN);

  /** Where the value comes from. */
  public enum Source {
    COLUMN,
    EXPRESSION,
    /** A constant whose outermost function depends on the session or the time. */
    SESSION_VALUE,
    CONSTANT;

    public boolean isConstant() {
      return this == SESSION_VALUE || this == CONSTANT;
    }
  }

  /** What a string stands for in numeric context. */
  public enum Text {
    PLAIN,
    /** A hexadecimal or bit literal. */
    HEX_LITERAL,
    /** IF, NULLIF or CASE of such literals. COALESCE does not pass a numeric context on. */
    HEX_CHOICE,
    /** A computed date, such as {@code '2024-01-31' + INTERVAL 1 DAY}. */
    DATE;

    boolean isHex() {
      return this == HEX_LITERAL || this == HEX_CHOICE;
    }
  }

  /** Returns its operand as a field of the call's type would. */
  public static final class Mark extends SqlSpecialOperator {
    private static final Map<OperandForm, Mark> ALL = new ConcurrentHashMap<>();

    private final OperandForm form;

    private Mark(OperandForm form) {
      super("$AS_" + form.source + "_" + form.text, SqlKind.OTHER);
      this.form = form;
    }

    public Source source() {
      return form.source;
    }
  }

  /** The value with this form and the given type, whose values must have the same class. */
  public RexNode mark(RexBuilder rex, RelDataType type, RexNode value) {
    return rex.makeCall(type, Mark.ALL.computeIfAbsent(this, Mark::new), List.of(value));
  }

  public static boolean isMarked(RexNode node) {
    return node instanceof RexCall call && call.getOperator() instanceof Mark;
  }

  public static RexNode unmarked(RexNode node) {
    return isMarked(node) ? unmarked(((RexCall) node).getOperands().getFirst()) : node;
  }

  public static Text text(RexNode node) {
    if (!(node instanceof RexCall call)) {
      return node instanceof RexLiteral literal && literal.getValue() instanceof ByteString
          ? Text.HEX_LITERAL
          : Text.PLAIN;
    }
    if (call.getOperator() instanceof Mark mark) {
      return mark.form.text;
    }
    if (!MySqlTypes.isString(MySqlTypes.columnType(call.getType()))) {
      return Text.PLAIN;
    }
    if (call.isA(SqlKind.CASE)) {
      return choosesHex(call.getOperands()) ? Text.HEX_CHOICE : Text.PLAIN;
    }
    return Set.of("DATE_ADD", "DATE_SUB").contains(call.getOperator().getName())
            || Coercion.dateInString(call) != null
        ? Text.DATE
        : Text.PLAIN;
  }

  private static boolean choosesHex(List<RexNode> operands) {
    return IntStream.range(0, operands.size())
        .filter(i -> i % 2 == 1 || i == operands.size() - 1)
        .mapToObj(operands::get)
        .allMatch(result -> RexLiteral.isNullLiteral(result) || text(result).isHex());
  }
}
