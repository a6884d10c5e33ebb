package io.polarj.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class PrivateMysqlTest {
  @Test
  void restartGivesAnEmptyServerOnTheSamePort() throws Exception {
    try (PrivateMysql mysql = PrivateMysql.start()) {
      String url = mysql.url("mariadb");
      assertThat(createDatabase(url)).startsWith("8.4.");
      mysql.restart();
      assertThat(createDatabase(url)).startsWith("8.4.");
    }
  }

  @Test
  void failedStartReportsTheServersLog() {
    assertThatThrownBy(() -> PrivateMysql.start("--innodb-flush-method=unheard-of"))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("unheard-of");
  }

  /** Fails if the database exists. Returns the server's version. */
  private static String createDatabase(String url) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE DATABASE once");
      try (ResultSet version = statement.executeQuery("SELECT VERSION()")) {
        assertThat(version.next()).isTrue();
        return version.getString(1);
      }
    }
  }
}
