package io.polarj.sql.expr.builtin;

import static io.polarj.sql.expr.function.StringFunction.Parameter.STRING;
import static io.polarj.sql.expr.function.StringFunction.Parameter.VALUE;
import static io.polarj.sql.expr.function.StringFunction.defineLenient;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import io.polarj.engine.codec.CollationOrder;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.LargeValues;
import io.polarj.sql.expr.Values;
import io.polarj.sql.expr.function.StringArguments;
import io.polarj.sql.expr.function.StringFunction;
import io.polarj.sql.expr.function.StringFunction.Result;
import io.polarj.sql.expr.xml.TextRules;
import io.polarj.sql.expr.xml.XPathQuery;
import io.polarj.sql.expr.xml.XmlNode;
import io.polarj.sql.expr.xml.XmlParser;
import io.polarj.sql.parse.ast.XPathVariables;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** ExtractValue and UpdateXML. */
@NullMarked
final class XmlFunctions {
  private static final int CACHED_CHARACTERS = 100_000;

  /** A node with its text and its entries in node sets takes the memory of this many characters. */
  private static final long NODE_CHARACTERS = 150;

  private static final LoadingCache<String, XPathQuery> QUERIES =
      Caffeine.newBuilder()
          .executor(Runnable::run)
          .maximumWeight(CACHED_CHARACTERS)
          .weigher((String path, XPathQuery _) -> path.length())
          .build(XPathQuery::new);

  private interface Body {
    @Nullable String apply(StringArguments arguments, XPathQuery query, XPathQuery.Input input);
  }

  private XmlFunctions() {}

  static void register() {
    define("EXTRACTVALUE", 2, (_, query, input) -> query.text(input));
    define("UPDATEXML", 3, XmlFunctions::update);
  }

  /** The parser calls the second form, which also takes the values of the path's variables. */
  private static void define(String name, int count, Body body) {
    List<StringFunction.Parameter> parameters = new ArrayList<>(Collections.nCopies(count, STRING));
    parameters.add(VALUE);
    defineLenient(name, count, count, Result.LONG_STRING, parameters, a -> call(a, count, body));
    defineLenient(
        name + XPathVariables.WITH_VARIABLES,
        count,
        -1,
        Result.LONG_STRING,
        parameters,
        a -> call(a, count, body));
  }

  private static @Nullable String call(StringArguments a, int count, Body body) {
    if (a.isNull(1)) {
      return null;
    }
    XPathQuery query = QUERIES.get(a.string(1));
    query.requireVariables(a.count() - count);
    if (IntStream.range(0, count).anyMatch(a::isNull)) {
      return null;
    }
    String xml = a.string(0);
    long nodes = xml.chars().filter(character -> character == '<' || character == '=').count();
    LargeValues.expect(QUERIES, xml.length() + NODE_CHARACTERS * nodes, a.context());
    XmlNode root;
    try {
      root = XmlParser.parse(xml, a.context()::checkInterrupted);
    } catch (XmlParser.Malformed e) {
      a.context().warn(SqlError.WRONG_TEMPORAL_VALUE, "XML", e.getMessage());
      return null;
    }
    TextRules rules =
        new TextRules(
            (left, right) -> CollationOrder.compare(a.collation(), left, right),
            (text, part) -> StringSearch.locate(a, part, text, 1) > 0);
    String result =
        body.apply(
            a,
            query,
            new XPathQuery.Input(
                root,
                reference -> variable(a.value(count + reference)),
                rules,
                a.context()::checkInterrupted,
                length -> LargeValues.expect(query, length, a.context())));
    return result == null || a.fits(result.length()) ? result : null;
  }

  private static Object variable(@Nullable Object value) {
    return switch (value) {
      case null -> new ArrayList<>(); // Like NULL, an empty node set satisfies no comparison.
      case Number number -> number.doubleValue();
      default -> Values.toText(value);
    };
  }

  /** Changes nothing unless exactly one node matches. */
  private static @Nullable String update(
      StringArguments a, XPathQuery query, XPathQuery.Input input) {
    List<XmlNode> nodes = query.nodes(input);
    if (nodes == null) {
      return null;
    }
    if (nodes.size() != 1) {
      return a.string(0);
    }
    input.reserve().accept(2L * a.string(0).length() + a.string(2).length());
    return nodes.getFirst().replaceIn(a.string(0), a.string(2));
  }
}
