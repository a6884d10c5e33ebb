package io.polarj.binlog.capture;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.binlog.MysqlBinlogFormat;
import io.polarj.sql.protocol.ServerFixture;
import io.polarj.sql.protocol.SqlClient;
import io.polarj.sql.protocol.TrackingClient;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class TrackedGtidsTest {
  @Test
  void aCommitReportsTheGtidThatTheLogGivesIt(@TempDir Path directory)
      throws IOException, SQLException {
    try (ServerFixture server = ServerFixture.start(directory, new MysqlBinlogFormat());
        TrackingClient client = new TrackingClient(server.port(), "test");
        SqlClient other = new SqlClient(server.port(), "root")) {
      client.changes("SET session_track_gtids = OWN_GTID, session_track_system_variables = ''");
      assertThat(client.changes("CREATE TABLE unlogged (a INT)")).isEmpty();
      server.turnOnBinlog();
      for (String change :
          List.of(
              "CREATE TABLE t (a INT PRIMARY KEY)", "INSERT INTO t VALUES (1)", "CREATE USER u")) {
        assertThat(client.changes(change)).as(change).containsExactly(newest(other));
      }
      for (String quiet :
          List.of(
              "SELECT * FROM t",
              "DELETE FROM t WHERE a = 9",
              "BEGIN",
              "INSERT INTO t VALUES (2)")) {
        assertThat(client.changes(quiet)).as(quiet).isEmpty();
      }
      other.run("INSERT INTO test.t VALUES (3)");
      assertThat(client.changes("COMMIT")).containsExactly(newest(other));

      client.changes("SET session_track_gtids = ALL_GTIDS");
      assertThat(client.changes("INSERT INTO t VALUES (4)"))
          .containsExactly("gtids 0 " + other.row("SELECT @@gtid_executed"));
    }
  }

  private static String newest(SqlClient sql) throws SQLException {
    return "gtids 0 " + sql.row("SELECT @@gtid_executed").replace(":1-", ":");
  }
}
