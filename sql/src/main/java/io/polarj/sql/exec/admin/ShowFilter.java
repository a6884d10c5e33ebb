package io.polarj.sql.exec.admin;

import io.polarj.engine.schema.Collation;
import io.polarj.sql.exec.PreparedPlan;
import io.polarj.sql.exec.SqlEngine;
import io.polarj.sql.lex.Identifiers;
import io.polarj.sql.metadata.variable.CharsetVariables;
import io.polarj.sql.operator.NameCondition;
import io.polarj.sql.parse.ast.Show;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.result.RowCollector;
import io.polarj.sql.value.type.Collations;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/** The LIKE and WHERE clauses of SHOW. */
final class ShowFilter {
  private ShowFilter() {}

  static Predicate<Object[]> of(Show show, ShowTable table, SqlEngine engine, Session session) {
    if (show.like() != null) {
      Pattern pattern = like(show.like());
      table.filteredBy(show.like());
      int column = table.patternColumn();
      return row -> row[column] != null && pattern.matcher(row[column].toString()).matches();
    }
    if (show.where() == null) {
      return row -> true;
    }
    // The values are parameters, so that stored text is never parsed as SQL.
    String columns =
        table.columns().stream()
            .map(column -> "? AS " + Identifiers.quote(column.name()))
            .collect(Collectors.joining(", "));
    PreparedPlan condition =
        engine.prepare(
            session,
            "SELECT 1 FROM (SELECT "
                + columns
                + ") `row` WHERE ("
                + show.where().text()
                + ") LIMIT 1");
    return row -> {
      RowCollector match = new RowCollector();
      engine.execute(session, condition, row, match);
      return !match.rows().isEmpty();
    };
  }

  /** Conditions on a column that hold for every row that the clauses accept. */
  static List<NameCondition> conditionsOn(String column, Show show, Session session) {
    if (show.like() != null) {
      return List.of(new NameCondition(0, Collations.SYSTEM, true, List.of(show.like())));
    }
    List<NameCondition> found = new ArrayList<>();
    if (show.where() != null && show.where().query().node() instanceof SqlSelect query) {
      Collation collation = session.variable(CharsetVariables.COLLATION_CONNECTION);
      collect(query.getSelectList().getFirst(), column, collation, found);
    }
    return found;
  }

  private static void collect(
      SqlNode condition, String column, Collation collation, List<NameCondition> found) {
    if (!(condition instanceof SqlCall call)) {
      return;
    }
    boolean like = call.getOperator().equals(SqlStdOperatorTable.LIKE);
    if (call.getKind() == SqlKind.AND || call.getKind() == SqlKind.AS) {
      call.getOperandList().forEach(part -> collect(part, column, collation, found));
    } else if ((like || call.getKind() == SqlKind.EQUALS || call.getKind() == SqlKind.IN)
        && collation != Collation.BINARY
        && call.operandCount() == 2
        && call.operand(0) instanceof SqlIdentifier name
        && name.isSimple()
        && name.getSimple().equalsIgnoreCase(column)) {
      SqlNode right = call.operand(1);
      List<SqlNode> values = right instanceof SqlNodeList list ? list : List.of(right);
      if (values.stream().allMatch(SqlCharStringLiteral.class::isInstance)) {
        List<String> texts =
            values.stream().map(value -> ((SqlLiteral) value).getValueAs(String.class)).toList();
        found.add(new NameCondition(0, collation, like, texts));
      }
    }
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
