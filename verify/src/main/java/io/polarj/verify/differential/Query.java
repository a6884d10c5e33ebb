package io.polarj.verify.differential;

import io.polarj.verify.prepared.Binding;
import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;

/** A query over either test table. Its marked literals can be sent as text or as parameters. */
record Query(String template) {
  static final String TABLE = "#table";
  private static final Pattern LITERAL = Pattern.compile("«(.*?)»");

  static String mark(String literal) {
    return "«" + literal + "»";
  }

  String text(String table) {
    return LITERAL.matcher(template.replace(TABLE, table)).replaceAll("$1");
  }

  String withPlaceholders(String table) {
    return LITERAL.matcher(template.replace(TABLE, table)).replaceAll("?");
  }

  /** {@code $1} in the replacement stands for the marked text. */
  String replacingMarked(String replacement) {
    return LITERAL.matcher(template).replaceAll(replacement);
  }

  List<Object> parameters() {
    return LITERAL.matcher(template).results().map(match -> value(match.group(1))).toList();
  }

  /** The bindings that send different values. */
  List<Binding> distinctBindings() {
    return parameters().stream().allMatch(String.class::isInstance)
        ? List.of(Binding.TYPED)
        : List.of(Binding.values());
  }

  /** Whether the parameters must act as the literals do. Text takes the type of its context. */
  boolean equalsLiterals(Binding binding) {
    return binding == Binding.TYPED && parameters().stream().noneMatch(String.class::isInstance);
  }

  String describe(String table, Binding binding) {
    return withPlaceholders(table) + "\n  bound    " + binding + " " + parameters();
  }

  private static Object value(String literal) {
    if (literal.startsWith("'")) {
      return literal.substring(1, literal.length() - 1);
    }
    if (literal.contains("e")) {
      return Double.valueOf(literal);
    }
    BigDecimal number = new BigDecimal(literal);
    return number.scale() == 0 && number.toBigInteger().bitLength() < Long.SIZE
        ? (Object) number.longValue()
        : number;
  }
}
