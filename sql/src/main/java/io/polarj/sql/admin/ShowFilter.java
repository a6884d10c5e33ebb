package io.polarj.sql.admin;

import io.polarj.sql.ast.Show;
import io.polarj.sql.exec.PreparedPlan;
import io.polarj.sql.exec.SqlEngine;
import io.polarj.sql.result.RowCollector;
import io.polarj.sql.session.Session;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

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
            .map(column -> "? AS `" + column.name().replace("`", "``") + "`")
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
