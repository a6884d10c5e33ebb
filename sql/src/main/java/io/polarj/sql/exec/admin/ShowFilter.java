package io.polarj.sql.exec.admin;

import io.polarj.engine.schema.Collation;
import io.polarj.sql.exec.PreparedPlan;
import io.polarj.sql.exec.SqlEngine;
import io.polarj.sql.lex.Identifiers;
import io.polarj.sql.metadata.variable.CharsetVariables;
import io.polarj.sql.metadata.variable.SqlMode;
import io.polarj.sql.operator.NameCondition;
import io.polarj.sql.parse.ast.Show;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.result.RowCollector;
import io.polarj.sql.value.type.Collations;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/** The LIKE and WHERE clauses of SHOW. */
final class ShowFilter {
  private ShowFilter() {}

  static Predicate<Object[]> of(
      Show show, ShowTable table, SqlEngine engine, Session session, Object[] parameters) {
    if (show.like() != null) {
      Pattern pattern = like(escaped(show.like(), session));
      table.filteredBy(show.like());
      int column = table.patternColumn();
      return row -> row[column] != null && pattern.matcher(row[column].toString()).matches();
    }
    if (show.where() == null) {
      return row -> true;
    }
    PreparedPlan condition = condition(show, table, engine, session);
    return row -> {
      RowCollector match = new RowCollector();
      engine.execute(
          session,
          condition,
          Stream.concat(Stream.of(row), Stream.of(parameters)).toArray(),
          match);
      return !match.rows().isEmpty();
    };
  }

  /**
   * A query that has a row if the WHERE clause holds. The values of the table's row precede the
   * clause's own parameters, so that stored text is never parsed as SQL.
   */
  static PreparedPlan condition(Show show, ShowTable table, SqlEngine engine, Session session) {
    String columns =
        table.columns().stream()
            .map(column -> "? AS " + Identifiers.quote(column.name()))
            .collect(Collectors.joining(", "));
    return engine.prepare(
        session,
        "SELECT 1 FROM (SELECT " + columns + ") `row` WHERE (" + show.where().text() + ") LIMIT 1");
  }

  /** Conditions on a column that hold for every row that the clauses accept. */
  static List<NameCondition> conditionsOn(
      String column, Show show, Session session, Object[] parameters) {
    if (show.like() != null) {
      return List.of(
          new NameCondition(0, Collations.SYSTEM, true, List.of(escaped(show.like(), session))));
    }
    List<NameCondition> found = new ArrayList<>();
    if (show.where() != null && show.where().query().node() instanceof SqlSelect query) {
      Collation collation = session.variable(CharsetVariables.COLLATION_CONNECTION);
      collect(query.getSelectList().getFirst(), column, collation, parameters, found);
    }
    // A condition takes the backslash for an escape character.
    found.removeIf(condition -> condition.like() && session.sqlMode(SqlMode.NO_BACKSLASH_ESCAPES));
    return found;
  }

  /** The same pattern with the backslash as its escape character. */
  private static String escaped(String pattern, Session session) {
    return session.sqlMode(SqlMode.NO_BACKSLASH_ESCAPES) ? pattern.replace("\\", "\\\\") : pattern;
  }

  private static void collect(
      SqlNode condition,
      String column,
      Collation collation,
      Object[] parameters,
      List<NameCondition> found) {
    if (!(condition instanceof SqlCall call)) {
      return;
    }
    boolean like = call.getOperator().equals(SqlStdOperatorTable.LIKE);
    if (call.getKind() == SqlKind.AND || call.getKind() == SqlKind.AS) {
      call.getOperandList().forEach(part -> collect(part, column, collation, parameters, found));
    } else if ((like || call.getKind() == SqlKind.EQUALS || call.getKind() == SqlKind.IN)
        && collation != Collation.BINARY
        && call.operandCount() == 2
        && call.operand(0) instanceof SqlIdentifier name
        && name.isSimple()
        && name.getSimple().equalsIgnoreCase(column)) {
      SqlNode right = call.operand(1);
      List<SqlNode> values = right instanceof SqlNodeList list ? list : List.of(right);
      List<String> texts = values.stream().map(value -> text(value, parameters)).toList();
      if (texts.stream().allMatch(Objects::nonNull)) {
        found.add(new NameCondition(0, collation, like, texts));
      }
    }
  }

  /** Null unless the operand is a text literal, or a placeholder that is bound to text. */
  private static String text(SqlNode operand, Object[] parameters) {
    return switch (operand) {
      case SqlCharStringLiteral literal -> literal.getValueAs(String.class);
      case SqlDynamicParam parameter when parameters[parameter.getIndex()] instanceof String text ->
          text;
      default -> null;
    };
  }

  private static Pattern like(String pattern) {
    StringBuilder regex = new StringBuilder();
    for (int i = 0; i < pattern.length(); i++) {
      char c = pattern.charAt(i);
      if (c == '\\' && i + 1 < pattern.length()) {
        i++;
        regex.append(Pattern.quote(String.valueOf(pattern.charAt(i))));
      } else if (c == '%') {
        regex.append(".*");
      } else if (c == '_') {
        regex.append('.');
      } else {
        regex.append(Pattern.quote(String.valueOf(c)));
      }
    }
    return Pattern.compile(
        regex.toString(), Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE | Pattern.DOTALL);
  }
}
