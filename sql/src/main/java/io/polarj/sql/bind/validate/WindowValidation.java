package io.polarj.sql.bind.validate;

import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.lex.StatementLimits;
import io.polarj.sql.parse.ast.WindowCall;
import io.polarj.sql.parse.ast.WindowFrame;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlShuttle;

/**
 * Validates the windows of one SELECT. Afterwards each call carries its whole window, and no
 * references to named windows remain.
 */
final class WindowValidation {

  private final MySqlValidator validator;
  private final QueryScope scope;
  private final SqlShuttle expander;
  private final Map<String, WindowCall> named = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
  private boolean insideCall;

  WindowValidation(MySqlValidator validator, QueryScope scope, SqlShuttle expander) {
    this.validator = validator;
    this.scope = scope;
    this.expander = expander;
  }

  /** Validates the WINDOW clause. */
  void define(List<SqlNode> definitions) {
    if (definitions.size() > StatementLimits.MAX_WINDOWS) {
      throw SqlError.TOO_MANY_WINDOWS.with(definitions.size(), StatementLimits.MAX_WINDOWS);
    }
    for (SqlNode definition : definitions) {
      if (Expressions.hasSubQuery(definition)) {
        throw SqlError.NOT_SUPPORTED_YET.with("a subquery in the WINDOW clause");
      }
      WindowCall window = expand(WindowCall.of(definition));
      if (named.put(window.name(), window) != null) {
        throw SqlError.WINDOW_DUPLICATE_NAME.with(window.name());
      }
    }
    named.values().forEach(window -> checkFrame(inherit(window, 0)));
  }

  SqlNode call(WindowCall written) {
    if (insideCall || !scope.allowsWindow()) {
      throw SqlError.WINDOW_INVALID_USE.with(written.function().toLowerCase(Locale.ROOT));
    }
    checkArguments(written.function(), written.arguments());
    insideCall = true;
    boolean countStar =
        written.function().equals("COUNT") && Expressions.isStar(written.arguments().getFirst());
    List<SqlNode> arguments =
        countStar
            ? List.of(SqlLiteral.createExactNumeric("0", SqlParserPos.ZERO))
            : expand(written.arguments(), scope.clause);
    if (arguments.stream().anyMatch(Expressions::hasWindow)) {
      throw SqlError.WINDOW_INVALID_USE.with(written.function().toLowerCase(Locale.ROOT));
    }
    WindowCall window = inherit(written.name() == null ? expand(written) : find(written.name()), 0);
    insideCall = false;
    checkFrame(window);
    return window.calling(written.function(), arguments).toNode();
  }

  static void checkArguments(String function, List<SqlNode> arguments) {
    int count = arguments.size();
    boolean valid =
        switch (function) {
          case "ROW_NUMBER", "RANK", "DENSE_RANK", "PERCENT_RANK", "CUME_DIST" -> count == 0;
          case "NTILE" -> count == 1 && isCount(arguments.getFirst());
          case "LAG", "LEAD" ->
              count == 1 || ((count == 2 || count == 3) && isCount(arguments.get(1)));
          case "FIRST_VALUE", "LAST_VALUE" -> count == 1;
          case "NTH_VALUE", "JSON_OBJECTAGG" -> count == 2;
          case "GROUPING" -> false;
          case "GROUP_CONCAT" ->
              throw SqlError.NOT_SUPPORTED_YET.with("group_concat as window function");
          default -> count == 1 && Expressions.AGGREGATES.contains(function);
        };
    if (!valid) {
      throw SqlError.PARSE.with(function + " with these arguments is not a window function");
    }
  }

  private static boolean isCount(SqlNode node) {
    return !(node instanceof SqlLiteral literal)
        || (Expressions.constant(literal) instanceof Long count && count >= 0);
  }

  private WindowCall find(String name) {
    WindowCall window = named.get(name);
    if (window == null) {
      throw SqlError.WINDOW_NO_SUCH_WINDOW.with(name);
    }
    return window;
  }

  private WindowCall expand(WindowCall window) {
    for (SqlNode key :
        Stream.concat(window.partition().stream(), window.order().stream()).toList()) {
      if (Expressions.hasWindow(key)) {
        throw SqlError.WINDOW_NESTED_IN_SPECIFICATION.with(window.label());
      }
      if (undirected(key) instanceof SqlLiteral literal
          && Expressions.constant(literal) instanceof Long) {
        throw SqlError.WINDOW_ILLEGAL_ORDER_BY.with(window.label());
      }
    }
    return new WindowCall(
        null,
        List.of(),
        window.name(),
        window.base(),
        expand(window.partition(), Clause.WINDOW_PARTITION),
        expand(window.order(), Clause.WINDOW_ORDER),
        window.frame(),
        expand(window.offsets(), Clause.WINDOW_ORDER));
  }

  private List<SqlNode> expand(List<SqlNode> expressions, Clause clause) {
    Clause enclosing = scope.clause;
    scope.clause = clause;
    List<SqlNode> expanded =
        expressions.stream().map(expression -> expression.accept(expander)).toList();
    scope.clause = enclosing;
    return expanded;
  }

  private static SqlNode undirected(SqlNode key) {
    return key.getKind() == SqlKind.DESCENDING ? ((SqlCall) key).operand(0) : key;
  }

  private WindowCall inherit(WindowCall window, int depth) {
    if (window.base() == null) {
      return window;
    }
    if (depth > named.size()) {
      throw SqlError.WINDOW_CIRCULARITY.with();
    }
    WindowCall base = inherit(find(window.base()), depth + 1);
    if (!window.partition().isEmpty()) {
      throw SqlError.WINDOW_NO_CHILD_PARTITIONING.with();
    }
    if (base.frame() != null) {
      throw SqlError.WINDOW_NO_INHERIT_FRAME.with(base.label());
    }
    if (!window.order().isEmpty() && !base.order().isEmpty()) {
      throw SqlError.WINDOW_NO_REDEFINE_ORDER_BY.with(window.label(), base.label());
    }
    return new WindowCall(
        null,
        List.of(),
        window.name(),
        null,
        base.partition(),
        window.order().isEmpty() ? base.order() : window.order(),
        window.frame(),
        window.offsets());
  }

  private void checkFrame(WindowCall window) {
    WindowFrame frame = window.frame();
    if (frame == null) {
      return;
    }
    if (frame.start() == WindowFrame.Bound.UNBOUNDED_FOLLOWING) {
      throw SqlError.WINDOW_FRAME_START_ILLEGAL.with(window.label());
    }
    if (frame.end() == WindowFrame.Bound.UNBOUNDED_PRECEDING) {
      throw SqlError.WINDOW_FRAME_END_ILLEGAL.with(window.label());
    }
    if (frame.start().compareTo(frame.end()) > 0) {
      throw SqlError.WINDOW_FRAME_ILLEGAL.with(window.label());
    }
    for (SqlNode offset : window.offsets()) {
      if (!frame.rows()) {
        checkRange(window, Expressions.isInterval(offset));
      } else if (Expressions.isInterval(offset)) {
        throw SqlError.WINDOW_ROWS_INTERVAL_USE.with(window.label());
      } else if (!isCount(offset)) {
        throw SqlError.WINDOW_FRAME_ILLEGAL.with(window.label());
      }
    }
  }

  private void checkRange(WindowCall window, boolean interval) {
    ColumnType key =
        window.order().size() == 1
            ? MySqlTypes.columnType(validator.typeOf(undirected(window.order().getFirst())))
            : null;
    if (key == null || !(MySqlTypes.isNumeric(key) || MySqlTypes.isTemporal(key))) {
      throw SqlError.WINDOW_RANGE_ORDER_TYPE.with(window.label());
    }
    if (MySqlTypes.isTemporal(key) != interval) {
      throw (interval ? SqlError.WINDOW_RANGE_NUMERIC_TYPE : SqlError.WINDOW_RANGE_TEMPORAL_TYPE)
          .with(window.label());
    }
  }
}
