package io.polarj.sql.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.sql.protocol.ServerFixture;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import liquibase.command.CommandScope;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Flyway and Liquibase migrate, inspect and clean a database with their MySQL support. */
class MigrationToolsTest {
  @AutoClose private ServerFixture server;
  private String url;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    server = ServerFixture.start(directory);
    url = "jdbc:mysql://127.0.0.1:" + server.port() + "/test?user=root";
  }

  @Test
  void flywayMigratesRepairsAndCleans() throws SQLException {
    Flyway flyway =
        Flyway.configure()
            .dataSource(url, "root", "")
            .locations("classpath:migrations/flyway")
            .cleanDisabled(false)
            .load();
    // The second migration adds a unique key, which the rows of the first violate.
    assertThatThrownBy(flyway::migrate)
        .isInstanceOf(FlywayException.class)
        .hasMessageContaining("Duplicate entry");
    assertThat(run("SELECT success FROM flyway_schema_history ORDER BY installed_rank"))
        .containsExactly("1", "0");

    run("DELETE FROM author WHERE id = 2");
    flyway.repair();
    assertThat(flyway.migrate().migrationsExecuted).isEqualTo(2);
    flyway.validate();
    assertThat(flyway.migrate().migrationsExecuted).isZero();
    assertThat(run("SELECT name FROM garden_writers")).containsExactly("Ada");

    flyway.clean();
    assertThat(run("SHOW TABLES")).isEmpty();
  }

  @Test
  void liquibaseUpdatesInspectsAndRollsBack() throws Exception {
    liquibase("update", Map.of());
    liquibase("update", Map.of());
    assertThat(run("SELECT id FROM DATABASECHANGELOG ORDER BY orderexecuted"))
        .containsExactly("tables", "rename");
    assertThat(run("SELECT full_name FROM active_authors")).containsExactly("Ada");
    assertThat(liquibase("snapshot", Map.of()))
        .contains("active_authors", "post_author", "unique_name", "by_title");

    liquibase("rollbackCount", Map.of("count", 1));
    assertThat(run("SELECT name FROM author")).containsExactly("Ada");
    assertThat(run("SHOW TABLES")).doesNotContain("active_authors");

    liquibase("dropAll", Map.of());
    assertThat(run("SHOW TABLES")).isEmpty();
  }

  /** Runs a command and returns its output. */
  private String liquibase(String name, Map<String, Object> arguments) throws Exception {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    // Without this setting, Liquibase reports its usage over the network.
    System.setProperty("liquibase.analytics.enabled", "false");
    CommandScope command =
        new CommandScope(name)
            .addArgumentValue("url", url)
            .addArgumentValue("changelogFile", "migrations/liquibase.xml")
            .setOutput(output);
    arguments.forEach(command::addArgumentValue);
    command.execute();
    return output.toString(StandardCharsets.UTF_8);
  }

  /** Returns the first column of the result, if there is one. */
  private List<String> run(String sql) throws SQLException {
    List<String> values = new ArrayList<>();
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      ResultSet rows = statement.execute(sql) ? statement.getResultSet() : null;
      while (rows != null && rows.next()) {
        values.add(rows.getString(1));
      }
    }
    return values;
  }
}
