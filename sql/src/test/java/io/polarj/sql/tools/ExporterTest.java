package io.polarj.sql.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.polarj.sql.protocol.ServerFixture;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Scrapes a server with Prometheus's mysqld_exporter and the privileges that its manual asks for.
 */
@Tag("system")
class ExporterTest {
  /** The optional collectors, except those for other products than MySQL. */
  private static final String COLLECTORS =
      """
      auto_increment.columns binlog_size engine_innodb_status info_schema.innodb_metrics
      info_schema.innodb_tablespaces info_schema.processlist info_schema.tables mysql.user
      perf_schema.eventsstatements perf_schema.eventsstatementssum perf_schema.eventswaits
      perf_schema.file_events perf_schema.file_instances perf_schema.indexiowaits
      perf_schema.memory_events perf_schema.replication_applier_status_by_worker
      perf_schema.replication_group_member_stats perf_schema.replication_group_members
      perf_schema.tableiowaits perf_schema.tablelocks slave_hosts\
      """;

  @TempDir Path directory;

  @Test
  void everyCollectorSucceeds() throws Exception {
    try (ServerFixture server =
        ServerFixture.start(Files.createDirectory(directory.resolve("data")))) {
      Tool.mariadb(directory, "mariadb", server.port())
          .feed(
              """
              CREATE USER exporter IDENTIFIED BY 'secret';
              GRANT PROCESS, REPLICATION CLIENT, REPLICATION SLAVE, SELECT ON *.* TO exporter;
              USE test;
              CREATE TABLE t (id INT AUTO_INCREMENT PRIMARY KEY);
              INSERT INTO t VALUES (), (), ();
              """);
      assertThat(scrape(server.port()))
          .contains(
              "\nmysql_up 1\n",
              "\nmysql_exporter_last_scrape_error 0\n",
              "mysql_global_status_commands_total{command=\"insert\"} 1\n",
              "mysql_info_schema_auto_increment_column{column=\"id\",schema=\"test\",table=\"t\"} 4\n",
              "mysql_perf_schema_table_io_waits_total{name=\"t\",operation=\"insert\",schema=\"test\"} 3\n",
              "digest_text=\"INSERT INTO t VALUES");
    }
  }

  private String scrape(int serverPort) throws IOException {
    Path login =
        Files.writeString(
            directory.resolve("my.cnf"),
            "[client]\nuser=exporter\npassword=secret\nhost=127.0.0.1\nport=" + serverPort + "\n");
    String address = "127.0.0.1:" + freePort();
    Process exporter =
        Tool.of(
                directory,
                "prometheus-mysqld-exporter",
                "--config.my-cnf=" + login,
                "--web.listen-address=" + address)
            .builder(
                Stream.of(COLLECTORS.split("\\s+", -1))
                    .map(name -> "--collect." + name)
                    .toArray(String[]::new))
            .redirectOutput(directory.resolve("exporter.log").toFile())
            .start();
    try {
      return await()
          .atMost(Duration.ofMinutes(2))
          .ignoreExceptionsInstanceOf(IOException.class)
          .until(() -> read("http://" + address + "/metrics"), text -> !text.isEmpty());
    } finally {
      exporter.destroyForcibly().onExit().join();
    }
  }

  private static String read(String url) throws IOException {
    try (InputStream in = URI.create(url).toURL().openStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }
}
