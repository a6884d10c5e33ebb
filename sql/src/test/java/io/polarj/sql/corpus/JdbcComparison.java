package io.polarj.sql.corpus;

import io.polarj.sql.corpus.JdbcClient.Report;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Runs the items of a {@link Form} on two servers, many in each statement. An item that MySQL
 * cannot evaluate is compared on the empty table, and one that it cannot even describe is skipped.
 */
@NullMarked
record JdbcComparison(Server mysql, Server polarj) {
  private static final int ITEMS_PER_STATEMENT = 40;
  private static final int PARSE_ERROR = 1064;
  private static final int WRONG_ARGUMENT_COUNT = 1582;

  /** See {@link JdbcClient#query}. */
  interface Server {
    List<Report> query(List<String> statements) throws SQLException;
  }

  /** {@code polarj} is null if PolarJ has failed with {@code error}. */
  record Pair(String item, Report mysql, @Nullable Report polarj, String error) {
    @Override
    public String toString() {
      return "%s is %s instead of %s".formatted(item, polarj == null ? error : polarj, mysql);
    }
  }

  /** Whether the call has a valid syntax and number of arguments. */
  boolean mysqlParses(String call) {
    try {
      mysql.query(List.of("SELECT " + call + " FROM " + JdbcClient.EMPTY));
      return true;
    } catch (SQLException e) {
      return e.getErrorCode() != PARSE_ERROR && e.getErrorCode() != WRONG_ARGUMENT_COUNT;
    }
  }

  List<Pair> run(Form form, List<List<String>> items) {
    List<Pair> pairs = new ArrayList<>();
    List<List<String>> failing =
        form.evaluated() ? run(form, items, JdbcClient.FILLED, pairs) : items;
    run(form, failing, JdbcClient.EMPTY, pairs);
    return pairs;
  }

  /** Returns the items that MySQL refuses. */
  private List<List<String>> run(
      Form form, List<List<String>> items, String table, List<Pair> pairs) {
    List<List<String>> refused = new ArrayList<>();
    for (int from = 0; from < items.size(); from += ITEMS_PER_STATEMENT) {
      List<List<String>> batch =
          new ArrayList<>(items.subList(from, Math.min(items.size(), from + ITEMS_PER_STATEMENT)));
      List<Report> expected = reference(form, batch, table);
      if (expected.isEmpty()) {
        List<List<String>> accepted = new ArrayList<>();
        expected = new ArrayList<>();
        for (List<String> item : batch) {
          (expected.addAll(reference(form, List.of(item), table)) ? accepted : refused).add(item);
        }
        batch = accepted;
      }
      compare(form, batch, table, expected, pairs);
    }
    return refused;
  }

  /** Empty if MySQL refuses the statement. A lost connection fails the test. */
  private List<Report> reference(Form form, List<List<String>> items, String table) {
    List<String> statements = form.statements().apply(items, table);
    try {
      return mysql.query(statements);
    } catch (SQLException e) {
      if (String.valueOf(e.getSQLState()).startsWith("08")) {
        throw new AssertionError("MySQL has ended the connection at " + statements, e);
      }
      return List.of();
    }
  }

  private void compare(
      Form form, List<List<String>> items, String table, List<Report> expected, List<Pair> pairs) {
    if (items.isEmpty()) {
      return;
    }
    try {
      List<Report> actual = polarj.query(form.statements().apply(items, table));
      for (int i = 0; i < items.size(); i++) {
        pairs.add(
            new Pair(String.join(" with ", items.get(i)), expected.get(i), actual.get(i), ""));
      }
    } catch (SQLException e) {
      if (items.size() == 1) {
        String error = e.getErrorCode() + " " + e.getMessage();
        pairs.add(
            new Pair(String.join(" with ", items.getFirst()), expected.getFirst(), null, error));
        return;
      }
      for (int i = 0; i < items.size(); i++) {
        compare(form, items.subList(i, i + 1), table, expected.subList(i, i + 1), pairs);
      }
    }
  }
}
