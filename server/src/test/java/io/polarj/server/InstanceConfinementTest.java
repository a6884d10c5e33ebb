package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.disk.PrivateFiles;
import io.polarj.server.cluster.Cluster;
import io.polarj.server.cluster.ClusterStart;
import io.polarj.server.cluster.RoleHosting;
import io.polarj.server.cluster.TestPorts;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.config.Settings;
import io.polarj.sql.metadata.account.Credentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an account with all privileges can learn about the rest of the pool. */
@Tag("heavy")
@NullMarked
final class InstanceConfinementTest {
  private static final String PASSWORD = "password-of-root";
  private static final String TOKEN = "token-of-the-admin-api";
  private static final String S3_KEY = "secret-of-the-bucket";
  private static final Credentials HASHES = Credentials.ofConfigured("root", PASSWORD);

  private final Path root;
  private final Path data;

  InstanceConfinementTest(@TempDir Path root) throws IOException {
    this.root = root;
    data = Files.createDirectory(root.resolve("data"));
  }

  private Tool tool(String line) {
    return Tool.run(line.split(" ", -1), "--data", data.toString());
  }

  private static SqlSession administrator(int port) throws SQLException {
    String url = "jdbc:mariadb://127.0.0.1:" + port + "/?user=";
    try (SqlSession sql = SqlSession.open(url + "root&password=" + PASSWORD)) {
      sql.run(
          "CREATE USER owner IDENTIFIED BY 'own'", "GRANT ALL ON *.* TO owner WITH GRANT OPTION");
    }
    return SqlSession.open(url + "owner&password=own");
  }

  private static List<String> cells(SqlSession sql, String query) throws SQLException {
    List<String> cells = new ArrayList<>();
    try (Statement statement = sql.connection().createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      while (rows.next()) {
        for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
          cells.add(String.valueOf(rows.getString(column)));
        }
      }
    }
    return cells;
  }

  @Test
  void noTableVariableOrStatementLeadsToThePoolsSecrets() throws Exception {
    int port = TestPorts.freeBase();
    PrivateFiles.write(
        data.resolve(Settings.FILE),
        Tool.SMALL
            + Tool.ENCRYPTED
            + """
            loop.idle = block
            tls.generate = never
            proxy = off
            user.root.password = %s
            ctrl.http.token = %s
            backup.s3.access.key = id
            backup.s3.secret.key = %s
            backup.target = %s
            """
                .formatted(PASSWORD, TOKEN, S3_KEY, root.resolve("stores/db")));
    try (Cluster _ =
            new ClusterStart(data, 0, port, false)
                .run(_ -> {}, Optional.empty(), RoleHosting.THREADS);
        SqlSession db = administrator(port)) {
      assertThat(db.run("SHOW CREATE USER root")).contains(HASHES.listedHash(), HASHES.sha1());
      tool("instance create own --from db --trusted").done();
      assertThat(db.run("SHOW CREATE USER root")).contains(HASHES.listedHash(), HASHES.sha1());
      int ownPort = new InstanceDirectory(data, "own").read().orElseThrow().spec().primaryPort();
      try (SqlSession own =
          SqlSession.open("jdbc:mariadb://127.0.0.1:" + ownPort + "/?user=owner&password=own")) {
        own.run("SET GLOBAL polarj_column_cache_size = @@polarj_column_cache_size + 1");
      }
      tool("instance create shop --set secure.file.priv="
              + Files.createDirectory(root.resolve("files")))
          .done();
      assertThat(db.run("SHOW CREATE USER root"))
          .doesNotContain(HASHES.listedHash(), HASHES.sha1());

      try (SqlSession shop =
          administrator(
              new InstanceDirectory(data, "shop").read().orElseThrow().spec().primaryPort())) {
        assertThat(everythingReadable(shop))
            .contains(Credentials.of("own").sha1())
            .doesNotContain(
                PASSWORD,
                HASHES.sha1(),
                HASHES.sha256(),
                HASHES.listedHash().toLowerCase(Locale.ROOT),
                TOKEN,
                S3_KEY,
                "5a5a5a5a5a");
        shop.fails(1227, "STANDBY STORES");
        shop.fails(1231, "SET GLOBAL polarj_column_cache_size = @@polarj_column_cache_size + 1");
        db.run("SET GLOBAL polarj_column_cache_size = @@polarj_column_cache_size + 1");
        shop.fails(
            1210,
            "CHANGE REPLICATION SOURCE TO SOURCE_SSL_CA = '" + data.resolve(Settings.FILE) + "'");
        shop.fails(1290, "SELECT 1 INTO OUTFILE '" + data.resolve("x") + "'");
        for (String variable :
            cells(
                shop,
                "SELECT variable_name FROM performance_schema.global_variables WHERE variable_value LIKE '/%'")) {
          shop.fails(1238, "SET GLOBAL " + variable + " = '" + data + "'");
        }
      }
      Files.createSymbolicLink(root.resolve("link"), data);
      for (String setting :
          List.of(
              "secure.file.priv=%s/link/log",
              "secure.file.priv=%s/stores",
              "secure.file.priv=%s/files",
              "backup.target=%s/files/backups")) {
        assertThat(tool("instance create x --set " + setting.formatted(root)).err())
            .contains("overlaps");
      }
      Files.writeString(
          data.resolve(Settings.FILE),
          "instance.ports = %d-%d\n".formatted(port + 20, port + 60),
          StandardOpenOption.APPEND);
      assertThat(tool("instance create x").err()).contains("the cluster reserves " + port);
    }
  }

  private static String everythingReadable(SqlSession sql) throws SQLException {
    sql.run("CREATE DATABASE d", "CREATE DEFINER = root VIEW d.users AS SELECT * FROM mysql.user");
    List<String> queries =
        cells(
            sql,
            "SELECT CONCAT('SELECT * FROM `', table_schema, '`.`', table_name, '`') FROM information_schema.tables");
    queries.addAll(
        List.of(
            "SHOW CREATE USER root",
            "SHOW GRANTS FOR root",
            "SHOW VARIABLES",
            "SHOW STATUS",
            "SHOW ENGINE INNODB STATUS"));
    StringBuilder all = new StringBuilder();
    for (String query : queries) {
      all.append(cells(sql, query));
    }
    return all.toString().toLowerCase(Locale.ROOT);
  }
}
