package io.polarj.bench.tpch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.polarj.bench.TestServer;
import io.polarj.bench.jdbc.Endpoint;
import java.io.OutputStream;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("heavy")
class TpchTest {
  /** The library's answers are for scale 0.01, with the parameters of scale 1. */
  @Test
  void queriesReturnTheAnswersOfTheLibrary(@TempDir Path directory) throws Exception {
    try (TestServer server = new TestServer(directory)) {
      Endpoint endpoint = server.endpoint("tpch");
      new TpchDataset(0.01).load(endpoint, 1, 0, new PrintStream(OutputStream.nullOutputStream()));
      try (Connection connection = endpoint.connect();
          Statement statement = connection.createStatement()) {
        for (int query = 1; query <= Queries.COUNT; query++) {
          try (ResultSet rows = statement.executeQuery(Queries.text(query, 1))) {
            assertAnswer(query, rows);
          }
        }
      }
    }
  }

  private static void assertAnswer(int query, ResultSet rows) throws SQLException {
    String answer = Queries.resource("q" + query + ".result");
    for (String line : answer.lines().skip(1).filter(row -> !row.isBlank()).toList()) {
      String description = "Q" + query + ": " + line;
      assertThat(rows.next()).as(description).isTrue();
      String[] expected = line.split("\\|", -1);
      for (int column = 0; column < rows.getMetaData().getColumnCount(); column++) {
        if (rows.getObject(column + 1) instanceof BigDecimal number) {
          // The library's averages and quotients have as few as two decimals.
          assertThat(number)
              .as(description)
              .isCloseTo(new BigDecimal(expected[column]), within(new BigDecimal("0.01")));
        } else {
          assertThat(String.valueOf(rows.getString(column + 1)).strip())
              .as(description)
              .isEqualTo(expected[column].strip());
        }
      }
    }
    assertThat(rows.next()).as("Q%d has more rows", query).isFalse();
  }
}
