package io.polarj.sql.expr.xml;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.jaxen.Context;
import org.jaxen.JaxenException;
import org.jaxen.expr.BinaryExpr;
import org.jaxen.expr.DefaultXPathFactory;
import org.jaxen.expr.Expr;
import org.jaxen.expr.LocationPath;
import org.jaxen.expr.Step;
import org.jaxen.expr.UnionExpr;
import org.jaxen.saxpath.Axis;
import org.jaxen.saxpath.Operator;
import org.jspecify.annotations.NullMarked;

/**
 * Builds Jaxen's expression tree, with other nodes where MySQL departs from XPath 1.0. Paths and
 * unions are also replaced, because Jaxen's own sort of a node set takes quadratic time.
 */
@NullMarked
final class MySqlXPathFactory extends DefaultXPathFactory {
  private interface Evaluation {
    Object apply(Object left, Object right, XmlNavigator navigator) throws JaxenException;
  }

  @Override
  public Step createNameStep(int axis, String prefix, String name) throws JaxenException {
    return super.createNameStep(axis, "", prefix.isEmpty() ? name : prefix + ":" + name);
  }

  /** Text belongs to its node, so the tests for a kind of node stay on that node. */
  @Override
  public Step createAllNodeStep(int axis) throws JaxenException {
    return super.createAllNodeStep(axis == Axis.CHILD ? Axis.SELF : axis);
  }

  @Override
  public Step createTextNodeStep(int axis) throws JaxenException {
    return createAllNodeStep(axis);
  }

  @Override
  public Step createCommentNodeStep(int axis) throws JaxenException {
    return createAllNodeStep(axis);
  }

  @Override
  public LocationPath createAbsoluteLocationPath() {
    return new Path(true, new ArrayList<>());
  }

  @Override
  public LocationPath createRelativeLocationPath() {
    return new Path(false, new ArrayList<>());
  }

  @Override
  public UnionExpr createUnionExpr(Expr left, Expr right) {
    return new Operation("|", left, right, MySqlXPathFactory::union);
  }

  @Override
  public BinaryExpr createEqualityExpr(Expr left, Expr right, int operator) {
    return operator == Operator.EQUALS
        ? comparison("=", left, right, order -> order == 0)
        : comparison("!=", left, right, order -> order != 0);
  }

  @Override
  public BinaryExpr createRelationalExpr(Expr left, Expr right, int operator) {
    return switch (operator) {
      case Operator.LESS_THAN -> comparison("<", left, right, order -> order < 0);
      case Operator.LESS_THAN_EQUALS -> comparison("<=", left, right, order -> order <= 0);
      case Operator.GREATER_THAN -> comparison(">", left, right, order -> order > 0);
      default -> comparison(">=", left, right, order -> order >= 0);
    };
  }

  /** {@code div} is SQL's integer division. */
  @Override
  public BinaryExpr createMultiplicativeExpr(Expr left, Expr right, int operator)
      throws JaxenException {
    if (operator != Operator.DIV) {
      return super.createMultiplicativeExpr(left, right, operator);
    }
    return new Operation(
        "div",
        left,
        right,
        (dividend, divisor, navigator) -> {
          double quotient =
              XPathFunctions.number(dividend, navigator)
                  / XPathFunctions.number(divisor, navigator);
          return quotient - quotient % 1;
        });
  }

  private static List<XmlNode> union(Object left, Object right, XmlNavigator navigator)
      throws JaxenException {
    if (!(left instanceof List<?> first && right instanceof List<?> second)) {
      throw new JaxenException("| needs two node sets");
    }
    navigator.count((long) first.size() + second.size());
    SortedSet<XmlNode> nodes = new TreeSet<>(XmlNode.DOCUMENT_ORDER);
    nodes.addAll(XmlNavigator.nodes(first));
    nodes.addAll(XmlNavigator.nodes(second));
    return new ArrayList<>(nodes);
  }

  /** Holds if it does for any one text of a node set. Two strings are compared by the collation. */
  private static Operation comparison(String symbol, Expr left, Expr right, IntPredicate holds) {
    return new Operation(
        symbol,
        left,
        right,
        (first, second, navigator) -> {
          List<?> others = scalars(second, navigator);
          return scalars(first, navigator).stream()
              .anyMatch(one ->
                  others.stream().anyMatch(other -> holds.test(compare(one, other, navigator))));
        });
  }

  private static List<?> scalars(Object value, XmlNavigator navigator) {
    if (!(value instanceof List<?> nodeSet)) {
      return List.of(value);
    }
    List<String> texts =
        XmlNavigator.nodes(nodeSet).stream()
            .flatMap(node -> node.texts.stream())
            .map(XmlNode.Text::value)
            .toList();
    navigator.count(texts.size());
    return texts;
  }

  private static int compare(Object left, Object right, XmlNavigator navigator) {
    if (left instanceof String first && right instanceof String second) {
      navigator.count((long) first.length() + second.length());
      return navigator.rules().order().compare(first, second);
    }
    return (int)
        Math.signum(
            XPathFunctions.number(left, navigator) - XPathFunctions.number(right, navigator));
  }

  private record Operation(String symbol, Expr left, Expr right, Evaluation evaluation)
      implements UnionExpr {
    @Override
    public Object evaluate(Context context) throws JaxenException {
      return evaluation.apply(
          left.evaluate(context), right.evaluate(context), XmlNavigator.of(context));
    }

    @Override
    public Expr simplify() {
      return new Operation(symbol, left.simplify(), right.simplify(), evaluation);
    }

    @Override
    public Expr getLHS() {
      return left;
    }

    @Override
    public Expr getRHS() {
      return right;
    }

    @Override
    public String getOperator() {
      return symbol;
    }

    @Override
    public String getText() {
      return "(" + left.getText() + " " + symbol + " " + right.getText() + ")";
    }
  }

  private record Path(boolean isAbsolute, List<Step> steps) implements LocationPath {
    @Override
    public List<XmlNode> evaluate(Context context) throws JaxenException {
      XmlNavigator navigator = XmlNavigator.of(context);
      List<XmlNode> nodes =
          isAbsolute ? List.of(navigator.root()) : XmlNavigator.nodes(context.getNodeSet());
      Context stepContext = new Context(context.getContextSupport());
      for (Step step : steps) {
        SortedSet<XmlNode> reached = new TreeSet<>(XmlNode.DOCUMENT_ORDER);
        for (XmlNode node : nodes) {
          navigator.count(0);
          stepContext.setNodeSet(List.of(node));
          reached.addAll(XmlNavigator.nodes(step.evaluate(stepContext)));
        }
        nodes = new ArrayList<>(reached);
      }
      navigator.reserve(nodes.size());
      return nodes;
    }

    @Override
    public Expr simplify() {
      steps.forEach(Step::simplify);
      return this;
    }

    @Override
    public void addStep(Step step) {
      steps.add(step);
    }

    @Override
    public List<Step> getSteps() {
      return steps;
    }

    @Override
    public String getText() {
      return steps.stream()
          .map(Step::getText)
          .collect(Collectors.joining("/", isAbsolute ? "/" : "", ""));
    }
  }
}
