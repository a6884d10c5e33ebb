package io.polarj.sql.expr.xml;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.lex.XPathTokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.LongConsumer;
import java.util.regex.MatchResult;
import org.jaxen.Context;
import org.jaxen.ContextSupport;
import org.jaxen.JaxenException;
import org.jaxen.JaxenHandler;
import org.jaxen.expr.Expr;
import org.jaxen.saxpath.SAXPathException;
import org.jaxen.saxpath.XPathSyntaxException;
import org.jaxen.saxpath.base.XPathReader;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A compiled XPath expression in MySQL's dialect. Immutable. */
@NullMarked
public final class XPathQuery {
  private static final int MAX_DEPTH = 32;
  private static final Set<String> OPERATORS = Set.of("and", "or", "div", "mod");
  private static final Set<String> NODE_TESTS = Set.of("text", "node", "comment");

  /** The tokens after which a name is an operand, by section 3.7 of XPath 1.0. */
  private static final String BEFORE_OPERAND = "@:([,/|+-=!<>";

  /**
   * One evaluation's input.
   *
   * @param variables the Double or String of the expression's nth reference to a variable
   * @param reserve gets the total length of the long values that the evaluation has built or is
   *     about to build, and throws if there is no memory for them
   */
  public record Input(
      XmlNode root,
      IntFunction<Object> variables,
      TextRules rules,
      Runnable checkInterrupted,
      LongConsumer reserve) {}

  private final String path;

  /** The offset of each reference to a variable. */
  private final List<Integer> references = new ArrayList<>();

  /** Jaxen's name of each reference. */
  private final List<String> names = new ArrayList<>();

  private final Expr expression;

  /** Throws MySQL's error for an invalid expression. */
  public XPathQuery(String path) {
    this.path = path;
    JaxenHandler handler = new JaxenHandler();
    handler.setXPathFactory(new MySqlXPathFactory());
    XPathReader reader = new XPathReader();
    reader.setXPathHandler(handler);
    try {
      reader.parse(standardized());
    } catch (XPathSyntaxException e) {
      throw syntaxError(e.getPosition() < 0 ? path.length() : e.getPosition());
    } catch (SAXPathException e) {
      throw failure(e);
    }
    expression = handler.getXPathExpr().getRootExpr();
  }

  /** Checks the limits and the functions, and spells the rest as XPath does, at equal offsets. */
  private String standardized() {
    List<MatchResult> tokens = XPathTokens.of(path);
    if (tokens.size() > XPathTokens.MAX_COUNT) {
      throw SqlError.UNKNOWN.with("XPATH error: more than " + XPathTokens.MAX_COUNT + " tokens");
    }
    StringBuilder standard = new StringBuilder(path);
    int depth = 0;
    boolean operandNext = true;
    for (int i = 0; i < tokens.size(); i++) {
      MatchResult token = tokens.get(i);
      String text = token.group();
      String lower = text.toLowerCase(Locale.ROOT);
      boolean operator = !operandNext && (OPERATORS.contains(lower) || text.equals("*"));
      boolean call = i + 1 < tokens.size() && tokens.get(i + 1).group().equals("(");
      if (operator || (call && NODE_TESTS.contains(lower))) {
        standard.replace(token.start(), token.end(), lower);
      } else if (XPathTokens.isVariable(token)) {
        String name = text.startsWith("$@") ? "U" + text.substring(2) : lower.substring(1);
        standard.replace(token.start() + 1, token.end(), name);
        references.add(token.start());
        names.add(name);
      } else if (call && Character.isLetter(text.charAt(0)) && XPathFunctions.find(text) == null) {
        throw syntaxError(tokens.get(i + 1).start());
      } else if (text.equals("*")
          && path.startsWith(":", token.start() - 1)
          && !path.startsWith("::", token.start() - 2)) {
        throw syntaxError(token.start()); // There are no namespaces for prefix:* to name.
      }
      depth += "([".contains(text) ? 1 : ")]".contains(text) ? -1 : 0;
      if (depth > MAX_DEPTH) {
        throw SqlError.UNKNOWN.with("XPATH error: more than " + MAX_DEPTH + " nested brackets");
      }
      operandNext = operator || BEFORE_OPERAND.contains(text);
    }
    return standard.toString();
  }

  /** Throws unless values are at hand for all references to variables. */
  public void requireVariables(int values) {
    if (values < references.size()) {
      throw SqlError.UNKNOWN.with(
          "Unknown XPATH variable at: '%.32s'".formatted(path.substring(references.get(values))));
    }
  }

  /** The expression's value as ExtractValue returns it. */
  public @Nullable String text(Input input) {
    XmlNavigator navigator = new XmlNavigator(input);
    Object value = evaluate(input, navigator);
    return value instanceof Double number && !Double.isFinite(number)
        ? null
        : XPathFunctions.string(value, navigator);
  }

  /** Returns null if the expression's value is not a node set. */
  public @Nullable List<XmlNode> nodes(Input input) {
    return evaluate(input, new XmlNavigator(input)) instanceof List<?> nodeSet
        ? XmlNavigator.nodes(nodeSet)
        : null;
  }

  private Object evaluate(Input input, XmlNavigator navigator) {
    Context context =
        new Context(
            new ContextSupport(
                _ -> "",
                (_, _, name) ->
                    Objects.requireNonNullElse(
                        XPathFunctions.find(name),
                        (_, _) -> {
                          throw syntaxError(path.indexOf(name) + name.length());
                        }),
                (_, _, name) -> {
                  int reference = names.indexOf(name);
                  if (reference < 0) {
                    throw syntaxError(path.indexOf('$'));
                  }
                  return input.variables().apply(reference);
                },
                navigator));
    context.setNodeSet(List.of(input.root()));
    try {
      return expression.evaluate(context);
    } catch (JaxenException e) {
      throw failure(e);
    }
  }

  private SqlException syntaxError(int offset) {
    return SqlError.UNKNOWN.with(
        "XPATH syntax error: '%.32s'".formatted(path.substring(Math.min(offset, path.length()))));
  }

  private static SqlException failure(SAXPathException e) {
    return new SqlException(SqlError.UNKNOWN, "XPATH error: " + e.getMessage(), e);
  }
}
