package io.polarj.sql.corpus;

import io.polarj.reference.PrivateMysql;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.ZoneId;
import java.time.zone.ZoneRules;
import java.util.List;
import java.util.stream.Stream;

/** The files of the statement corpus. {@link Example} describes their format. */
public final class Corpus {
  /** The only named time zone that the corpus can use. */
  private static final ZoneId NAMED_ZONE = ZoneId.of("Europe/Berlin");

  /** Relative to the directory of any module. */
  private static final Path DIRECTORY = Path.of("../sql/src/test/resources/statements");

  private Corpus() {}

  /** The files whose names match the regular expression in {@code polarj.corpus}, or all. */
  public static List<Path> files() throws IOException {
    try (Stream<Path> all = Files.list(DIRECTORY)) {
      String pattern = "(" + System.getProperty("polarj.corpus", ".*") + ")\\.sql";
      List<Path> files =
          all.filter(file -> file.getFileName().toString().matches(pattern)).sorted().toList();
      if (files.isEmpty()) {
        throw new IllegalStateException("No corpus file matches " + pattern);
      }
      return files;
    }
  }

  /** Connects as root to the server on loopback, and gives the file an empty database. */
  public static Answers connect(int port, Path file, boolean prepared) throws SQLException {
    return new Answers(
        "jdbc:mariadb://127.0.0.1:" + port + "/", "user=root", database(file), prepared);
  }

  static String database(Path file) {
    return file.getFileName().toString().replaceFirst("\\.sql$", "").replace('-', '_');
  }

  /** Starts the server whose answers the corpus holds. */
  public static PrivateMysql startMysql() throws IOException, SQLException {
    PrivateMysql mysql =
        PrivateMysql.start(
            "--local-infile=ON", "--performance-schema=ON", "--default-time-zone=+00:00");
    try (Connection connection = DriverManager.getConnection(mysql.url("mariadb"));
        Statement statement = connection.createStatement()) {
      try (ResultSet version = statement.executeQuery("SELECT VERSION()")) {
        if (!version.next() || !version.getString(1).startsWith("8.4.")) {
          throw new IllegalStateException("The mysqld on the PATH is not MySQL 8.4");
        }
      }
      loadTimeZone(mysql);
      return mysql;
    } catch (SQLException | RuntimeException e) {
      mysql.close();
      throw e;
    }
  }

  /** A new MySQL server knows no named zone. This copies the JDK's rules from 1970 to 2037. */
  public static void loadTimeZone(PrivateMysql mysql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(mysql.url("mariadb"));
        Statement statement = connection.createStatement()) {
      loadTimeZone(statement);
    }
  }

  private static void loadTimeZone(Statement mysql) throws SQLException {
    mysql.execute("INSERT INTO mysql.time_zone VALUES (1, 'N')");
    mysql.execute("INSERT INTO mysql.time_zone_name VALUES ('" + NAMED_ZONE + "', 1)");
    ZoneRules rules = NAMED_ZONE.getRules();
    Instant at = Instant.EPOCH;
    while (at.getEpochSecond() < Integer.MAX_VALUE) {
      int type = rules.isDaylightSavings(at) ? 1 : 0;
      mysql.execute(
          "REPLACE INTO mysql.time_zone_transition_type VALUES (1, %d, %d, %d, '')"
              .formatted(type, rules.getOffset(at).getTotalSeconds(), type));
      mysql.execute(
          "INSERT INTO mysql.time_zone_transition VALUES (1, %d, %d)"
              .formatted(at.getEpochSecond(), type));
      at = rules.nextTransition(at).getInstant();
    }
  }
}
