package io.polarj.sql.catalog.text;

import io.polarj.engine.schema.CharacterSet;
import io.polarj.engine.schema.Coercibility;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.bind.validate.ColumnName;
import io.polarj.sql.bind.validate.Expressions;
import io.polarj.sql.bind.validate.OuterExpression;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.MatchFunction;
import io.polarj.sql.expr.function.MySqlFunction;
import io.polarj.sql.lex.Identifiers;
import io.polarj.sql.metadata.program.ProgramOperator;
import io.polarj.sql.parse.ast.CastType;
import io.polarj.sql.parse.ast.MySqlOperators;
import io.polarj.sql.parse.ast.WindowCall;
import io.polarj.sql.parse.ast.WindowFrame;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlSelectKeyword;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.fun.SqlBetweenOperator;
import org.apache.calcite.sql.fun.SqlCase;

/** Prints validated expressions for {@link QueryText}, with parentheses around every operation. */
final class ExpressionText {
  private final QueryText queries;
  private final SqlSelect having;

  /** {@code having} is the query whose HAVING clause is printed, or null for other clauses. */
  ExpressionText(QueryText queries, SqlSelect having) {
    this.queries = queries;
    this.having = having;
  }

  String of(SqlNode node) {
    String alias = (having != null && node instanceof SqlCall) ? alias(having, node) : null;
    if (alias != null) {
      return alias;
    }
    if (Expressions.isQuery(node)) {
      return queries.subQuery(node);
    }
    return switch (node) {
      case SqlLiteral literal -> constant(Expressions.constant(literal));
      // Calcite represents a star as an empty name.
      case SqlIdentifier id when id.isStar() && id.names.size() > 1 ->
          throw SqlError.NOT_SUPPORTED_YET.with("a view that reads a column with an empty name");
      case SqlIdentifier id -> id.isStar() ? "0" : queries.column(ColumnName.of(id));
      case SqlNodeList values -> "(" + list(values) + ")";
      // Repeated in a subquery, the expression of an alias could mean the subquery's own rows.
      case OuterExpression outer ->
          Objects.requireNonNullElseGet(
              alias(outer.owner(), outer.expression()), () -> of(outer.expression()));
      case SqlCall call when call.getOperator() instanceof ProgramOperator.FunctionCall stored ->
          queries.object(stored.function().schema(), stored.function().name())
              + "("
              + list(call.getOperandList())
              + ")";
      case SqlCase choice -> choice(choice);
      case SqlCall call when WindowCall.is(call) -> window(WindowCall.of(call));
      case SqlCall call when having != null && Expressions.isAggregate(call) ->
          new ExpressionText(queries, null).of(call);
      case SqlCall call -> Expressions.function(call) == null ? operator(call) : function(call);
      default -> throw SqlError.VIEW_SELECT_VARIABLE.with();
    };
  }

  /** The name of the select item that is this very node, or null. */
  private static String alias(SqlSelect select, SqlNode node) {
    return select.getSelectList().stream()
        .map(SqlCall.class::cast)
        .filter(item -> item.operand(0).equals(node))
        .map(item -> Identifiers.quote(item.<SqlIdentifier>operand(1).getSimple()))
        .findFirst()
        .orElse(null);
  }

  private String list(List<SqlNode> nodes) {
    return nodes.stream().map(this::of).collect(Collectors.joining(","));
  }

  private String operand(SqlCall call, int index) {
    return of(call.operand(index));
  }

  private static String lower(String text) {
    return text.toLowerCase(Locale.ROOT);
  }

  /** An operand that the parser made of a keyword, such as a unit of time. */
  private static String word(SqlCall call, int index) {
    if (call.operand(index) instanceof SqlCharStringLiteral literal
        && Expressions.text(literal).matches("\\w+")) {
      return lower(Expressions.text(literal));
    }
    throw SqlError.WRONG_ARGUMENTS.with(call.getOperator().getName());
  }

  private static String constant(Object value) {
    String text =
        switch (value) {
          case null -> "NULL";
          case String string -> TypeText.quote(string);
          case byte[] bytes -> bytes.length == 0 ? "X''" : "0x" + HexFormat.of().formatHex(bytes);
          case BigDecimal number -> number.toPlainString();
          case Double number ->
              number.toString().contains("E") ? lower(number.toString()) : number + "e0";
          default -> value.toString();
        };
    return text.startsWith("-") ? "-(" + text.substring(1) + ")" : text;
  }

  private String choice(SqlCase choice) {
    StringBuilder text = new StringBuilder("(case");
    for (int i = 0; i < choice.getWhenOperands().size(); i++) {
      SqlNode when = choice.getWhenOperands().get(i);
      if (when instanceof SqlCall match && match.getOperator().equals(MySqlOperators.CASE_MATCH)) {
        text.append(i == 0 ? " " + operand(match, 0) : "");
        when = match.operand(1);
      }
      text.append(" when ")
          .append(of(when))
          .append(" then ")
          .append(of(choice.getThenOperands().get(i)));
    }
    return text
        + (SqlUtil.isNullLiteral(choice.getElseOperand(), false)
            ? ""
            : " else " + of(choice.getElseOperand()))
        + " end)";
  }

  private String operator(SqlCall call) {
    String name = lower(call.getOperator().getName());
    return switch (call.getKind()) {
      case AND, OR ->
          chain(call, call.getKind()).collect(Collectors.joining(" " + name + " ", "(", ")"));
      case NOT -> "(not(" + operand(call, 0) + "))";
      case IS_NOT_DISTINCT_FROM -> infix(call, "<=>", "");
      case LIKE -> infix(call, name, call.operandCount() > 2 ? " escape " + operand(call, 2) : "");
      case BETWEEN ->
          infix(
              call,
              ((SqlBetweenOperator) call.getOperator()).isNegated() ? "not between" : "between",
              " and " + operand(call, 2));
      case EXISTS -> name + operand(call, 0);
      case DESCENDING -> operand(call, 0) + " desc";
      case ROW -> "(" + list(call.getOperandList()) + ")";
      case CAST -> cast(call);
      default -> otherOperator(call, name);
    };
  }

  private String otherOperator(SqlCall call, String name) {
    return switch (name) {
      case "interval" -> "interval " + operand(call, 0) + " " + word(call, 1);
      case "collate" -> "(" + operand(call, 0) + " collate " + word(call, 1) + ")";
      case "binary" -> "cast(" + operand(call, 0) + " as char charset binary)";
      case "||", "->" ->
          lower(Expressions.libraryName(name)) + "(" + list(call.getOperandList()) + ")";
      case "->>" -> "json_unquote(json_extract(" + list(call.getOperandList()) + "))";
      case "div" -> infix(call, "DIV", "");
      default ->
          switch (call.getOperator().getSyntax()) {
            case BINARY -> infix(call, name, "");
            case PREFIX -> name + "(" + operand(call, 0) + ")";
            case POSTFIX -> "(" + operand(call, 0) + " " + name + ")";
            default ->
                throw SqlError.NOT_SUPPORTED_YET.with(call.getOperator().getName() + " in a view");
          };
    };
  }

  private Stream<String> chain(SqlNode node, SqlKind kind) {
    return node.getKind() == kind
        ? ((SqlCall) node).getOperandList().stream().flatMap(operand -> chain(operand, kind))
        : Stream.of(of(node));
  }

  private String infix(SqlCall call, String operator, String suffix) {
    return "(" + operand(call, 0) + " " + operator + " " + operand(call, 1) + suffix + ")";
  }

  private static ColumnType target(SqlCall cast) {
    return ((CastType) cast.<SqlDataTypeSpec>operand(1).getTypeNameSpec()).type();
  }

  /** The parser also makes casts of introducers and of CHAR(... USING). */
  private String cast(SqlCall call) {
    ColumnType type = target(call);
    String value = operand(call, 0);
    String charset = type.collation().characterSet().sqlName();
    if (type.coercibility() == Coercibility.COERCIBLE) {
      if (call.operand(0) instanceof SqlCall function) {
        return "char(" + list(function.getOperandList()) + " using " + charset + ")";
      }
      if (value.chars().allMatch(c -> c < 0x80)
          && type.collation().characterSet().minBytes() == 1) {
        return "_" + charset + (value.startsWith("'") ? "" : " ") + value;
      }
    }
    return "cast(" + value + " as " + castType(type) + ")";
  }

  static String castType(ColumnType type) {
    if (type.kind() == TypeKind.BIGINT) {
      return type.unsigned() ? "unsigned" : "signed";
    }
    if (!CastType.isPlainString(type)) {
      return TypeText.full(type);
    }
    String length = type.length() < 0 ? "" : "(" + type.length() + ")";
    CharacterSet charset = type.collation().characterSet();
    if (type.kind() == TypeKind.BINARY) {
      return "binary" + length;
    }
    return "char"
        + length
        + " charset "
        + charset.sqlName()
        + (type.collation() == charset.defaultCollation() ? "" : " binary");
  }

  private String function(SqlCall call) {
    String name = Expressions.function(call);
    List<SqlNode> arguments = call.getOperandList();
    String distinct =
        call.getFunctionQuantifier() != null
                && call.getFunctionQuantifier().getValue() == SqlSelectKeyword.DISTINCT
            ? "distinct "
            : "";

    return switch (name) {
      case "EXTRACT" -> "extract(" + word(call, 0) + " from " + operand(call, 1) + ")";
      case "TIMESTAMPADD", "TIMESTAMPDIFF", "GET_FORMAT" ->
          lower(name)
              + "("
              + word(call, 0).toUpperCase(Locale.ROOT)
              + ","
              + list(arguments.subList(1, arguments.size()))
              + ")";
      case MatchFunction.NATURAL, MatchFunction.BOOLEAN, MatchFunction.EXPANDED ->
          "(match %s against (%s%s))"
              .formatted(
                  list(arguments.subList(1, arguments.size())),
                  operand(call, 0),
                  lower(name.substring(MatchFunction.NATURAL.length())));
      case MySqlFunction.AT_UTC -> operand(call, 0) + " at time zone '+00:00'";
      case "TRIM" -> trim(call);
      case "GROUP_CONCAT" -> "group_concat(" + distinct + concatenated(arguments) + ")";
      case "MEMBER OF" -> "(" + operand(call, 0) + " member of (" + operand(call, 1) + "))";
      case MySqlFunction.TYPED_JSON_VALUE ->
          "json_value("
              + list(arguments.subList(0, 2))
              + " returning "
              + castType(target(call.operand(2)))
              + fallback(call, 3, "empty")
              + fallback(call, 5, "error")
              + ")";
      default -> canonical(name, arguments.size()) + "(" + distinct + list(arguments) + ")";
    };
  }

  private static String canonical(String function, int arguments) {
    return switch (function) {
      case "COALESCE" -> arguments == 1 ? "any_value" : "coalesce";
      case "SUBSTRING" -> "substr";
      case "UCASE" -> "upper";
      case "LCASE" -> "lower";
      case "CURRENT_TIMESTAMP" -> "now";
      case "CURRENT_DATE" -> "curdate";
      default -> lower(function);
    };
  }

  private String trim(SqlCall call) {
    String removed = word(call, 0) + " " + operand(call, 1) + " from ";
    return "trim(" + (removed.equals("both ' ' from ") ? "" : removed) + operand(call, 2) + ")";
  }

  private String fallback(SqlCall call, int index, String event) {
    if (operand(call, index).equals("true")) {
      return " error on " + event;
    }
    String value = operand(call, index + 1).replaceFirst("^-\\(([\\d.]+)\\)$", "-$1");
    return value.equals("NULL") ? "" : " default " + value + " on " + event;
  }

  private String concatenated(List<SqlNode> operands) {
    List<SqlNode> values = new ArrayList<>();
    String order = "";
    String separator = "','";
    for (SqlNode operand : operands) {
      if (operand instanceof SqlNodeList keys) {
        order =
            keys.stream()
                .map(key ->
                    key.getKind() == SqlKind.DESCENDING
                        ? operand((SqlCall) key, 0) + " DESC"
                        : of(key) + " ASC")
                .collect(Collectors.joining(",", " order by ", ""));
      } else if (operand.getKind() == SqlKind.SEPARATOR) {
        separator = operand((SqlCall) operand, 0);
      } else {
        values.add(operand);
      }
    }
    return list(values) + order + " separator " + separator;
  }

  private String window(WindowCall call) {
    WindowFrame frame = call.frame();
    Iterator<SqlNode> offsets = call.offsets().iterator();
    return lower(call.function())
        + "("
        + list(call.arguments())
        + ") OVER ("
        + (call.partition().isEmpty() ? "" : "PARTITION BY " + list(call.partition()) + " ")
        + (call.order().isEmpty() ? "" : "ORDER BY " + list(call.order()) + " ")
        + (frame == null
            ? ""
            : (frame.rows() ? "ROWS" : "RANGE")
                + " BETWEEN "
                + bound(frame.start(), offsets)
                + " AND "
                + bound(frame.end(), offsets))
        + ") ";
  }

  private String bound(WindowFrame.Bound bound, Iterator<SqlNode> offsets) {
    return (bound.hasOffset() ? of(offsets.next()) + " " : "") + bound.name().replace('_', ' ');
  }
}
