package io.polarj.sql.expr.xml;

import static java.util.Map.entry;

import io.polarj.sql.expr.Values;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.DoubleUnaryOperator;
import org.jaxen.Context;
import org.jaxen.Function;
import org.jaxen.FunctionCallException;
import org.jaxen.function.BooleanFunction;
import org.jaxen.function.CountFunction;
import org.jaxen.function.FalseFunction;
import org.jaxen.function.LastFunction;
import org.jaxen.function.NotFunction;
import org.jaxen.function.PositionFunction;
import org.jaxen.function.StringLengthFunction;
import org.jaxen.function.SubstringFunction;
import org.jaxen.function.TrueFunction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The XPath functions that MySQL has. None of them reads anything but the fragment. As in MySQL,
 * the string of a node set is all of its text, and a string becomes a number as it does in SQL.
 */
@NullMarked
final class XPathFunctions {
  private static final Map<String, Function> BY_NAME =
      Map.ofEntries(
          entry("boolean", new BooleanFunction()),
          entry("not", new NotFunction()),
          entry("true", new TrueFunction()),
          entry("false", new FalseFunction()),
          entry("last", new LastFunction()),
          entry("position", new PositionFunction()),
          entry("count", new CountFunction()),
          entry("sum", XPathFunctions::sum),
          entry("number", numeric(number -> number)),
          entry("floor", numeric(Math::floor)),
          entry("ceiling", numeric(Math::ceil)),
          entry("round", numeric(Math::rint)),
          entry("concat", XPathFunctions::concat),
          entry("substring", XPathFunctions::substring),
          entry("string-length", textual(new StringLengthFunction())),
          entry("contains", XPathFunctions::contains));

  private XPathFunctions() {}

  static @Nullable Function find(String name) {
    return BY_NAME.get(name.toLowerCase(Locale.ROOT));
  }

  static double number(Object value, XmlNavigator navigator) {
    return value instanceof Double number ? number : Values.toDouble(string(value, navigator));
  }

  static String string(Object value, XmlNavigator navigator) {
    String text =
        switch (value) {
          case List<?> nodeSet -> navigator.text(nodeSet);
          case Boolean truth -> truth ? "1" : "0";
          case Double number when !Double.isFinite(number) -> "";
          case Double number -> Values.toText(number + 0.0); // The sum removes the sign of -0.
          default -> value.toString();
        };
    navigator.count(text.length());
    return text;
  }

  private static Function numeric(DoubleUnaryOperator operator) {
    return (context, arguments) -> {
      requireCount(arguments, 1);
      return operator.applyAsDouble(number(arguments.getFirst(), XmlNavigator.of(context)));
    };
  }

  private static Function textual(Function function) {
    return (context, arguments) -> function.call(context, strings(context, arguments));
  }

  private static List<String> strings(Context context, List<?> arguments) {
    return arguments.stream().map(value -> string(value, XmlNavigator.of(context))).toList();
  }

  private static Object concat(Context context, List<?> arguments) throws FunctionCallException {
    requireCount(arguments, Math.max(2, arguments.size()));
    return XmlNavigator.of(context).join("", strings(context, arguments));
  }

  private static Object substring(Context context, List<?> arguments) throws FunctionCallException {
    List<String> texts = strings(context, arguments);
    XmlNavigator.of(context).reserve(texts.isEmpty() ? 0 : texts.getFirst().length());
    return new SubstringFunction().call(context, texts);
  }

  private static Object contains(Context context, List<?> arguments) throws FunctionCallException {
    requireCount(arguments, 2);
    List<String> texts = strings(context, arguments);
    return XmlNavigator.of(context).rules().contains().test(texts.getFirst(), texts.getLast());
  }

  private static Object sum(Context context, List<?> arguments) throws FunctionCallException {
    requireCount(arguments, 1);
    if (!(arguments.getFirst() instanceof List<?> nodeSet)) {
      throw new FunctionCallException("sum() needs a node set");
    }
    return XmlNavigator.nodes(nodeSet).stream()
        .flatMap(node -> node.texts.stream())
        .map(text -> number(text.value(), XmlNavigator.of(context)))
        .reduce(0.0, Double::sum);
  }

  private static void requireCount(List<?> arguments, int count) throws FunctionCallException {
    if (arguments.size() != count) {
      throw new FunctionCallException("a function has the wrong number of arguments");
    }
  }
}
