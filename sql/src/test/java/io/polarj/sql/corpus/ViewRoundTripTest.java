package io.polarj.sql.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.sql.protocol.ServerFixture;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A view stores a printed form of its query. Each query of the corpus must survive that printing.
 */
@Tag("slow")
class ViewRoundTripTest {
  private static final List<String> FILES =
      List.of(
          "queries",
          "names",
          "strings",
          "numbers",
          "temporal",
          "json",
          "queries-windows",
          "queries-recursion",
          "queries-json-tables");
  private static final Pattern QUERY = Pattern.compile("(?s)(SELECT|WITH|\\().*");

  /** Session state, locks, changes, and numbers that are too long for a column. */
  private static final Pattern NOT_FOR_VIEWS =
      Pattern.compile("@|FOUND_ROWS|ROW_COUNT|UPDATE|DELETE| SHARE|_LOCK|9{65}");

  private static final String DUPLICATE_COLUMN = "error 1060";

  @Test
  void viewsReturnTheRowsOfTheirQueries(@TempDir Path directory) throws Exception {
    List<String> wrong = new ArrayList<>();
    int compared = 0;
    try (ServerFixture server = ServerFixture.start(directory)) {
      for (String name : FILES) {
        Path file = Path.of(getClass().getResource("/statements/" + name + ".sql").toURI());
        try (Answers client = Corpus.connect(server.port(), file, false)) {
          for (Example example : Example.read(Files.readAllLines(file))) {
            compared += compare(client, example.sql(), wrong) ? 1 : 0;
          }
        }
      }
    }
    assertThat(String.join("\n", wrong)).isEmpty();
    assertThat(compared).isGreaterThan(200);
  }

  private static boolean compare(Answers client, String sql, List<String> wrong)
      throws SQLException {
    List<String> direct = run(client, sql);
    if (!QUERY.matcher(sql).matches()
        || NOT_FOR_VIEWS.matcher(sql).find()
        || direct.getFirst().startsWith("error")) {
      return false;
    }
    String created = run(client, "CREATE OR REPLACE VIEW round_trip AS " + sql).getFirst();
    if (created.startsWith(DUPLICATE_COLUMN)) {
      return false;
    }
    List<String> viewed =
        created.startsWith("error") ? List.of(created) : run(client, "SELECT * FROM round_trip");
    if (viewed.getFirst().startsWith("error") || !rows(viewed).equals(rows(direct))) {
      wrong.add(
          sql
              + "\n  expected "
              + rows(direct)
              + "\n  answered "
              + (viewed.size() == 1 ? viewed : rows(viewed)));
    }
    return true;
  }

  /** A view gives the warnings about its syntax only when it is created. */
  private static List<String> rows(List<String> answer) {
    return answer.stream().skip(1).filter(line -> !line.matches("warning (1287|1681):.*")).toList();
  }

  private static List<String> run(Answers client, String sql) throws SQLException {
    return client.to(new Example(0, "a", false, sql, List.of(), null, 0));
  }
}
