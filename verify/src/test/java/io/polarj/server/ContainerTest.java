package io.polarj.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.polarj.testbed.site.Sandbox;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The image's entry point and health check, as its user. deploy/image/test adds the image. */
@NullMarked
@Tag("exclusive")
@Tag("system")
@ExtendWith(JvmCaches.class)
@Tag("nightly")
final class ContainerTest {
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final String PASSWORD = "it's \\ #\"$x;";
  private static final String READY = "ready for connections";

  /** Only a listener on all addresses answers here. */
  private static final String OUTSIDE = "127.0.0.2";

  @Test
  void clientsSeeOnlyAnInitializedDatabase(@TempDir Path root) throws Exception {
    Sandbox.run(Initialized.class, root);
  }

  @Test
  void anUnfinishedInitializationIsNotServed(@TempDir Path root) throws Exception {
    Sandbox.run(Unfinished.class, root);
  }

  static final class Initialized implements Sandbox.Scenario {
    @Override
    public void run(Path root) throws Exception {
      Container container = new Container(root);
      container.script("1.sql", "CREATE TABLE t (id SERIAL, v BLOB); CREATE DATABASE myXshop");
      Program.run("gzip", container.script("2.sql", "INSERT INTO t (v) VALUES (_binary'ÿ')"));
      Files.writeString(root.resolve("nested.sql"), "INSERT INTO t (v) VALUES (3)");
      container.script(
          "3.sh",
          """
          file_env MYSQL_ROOT_PASSWORD
          file_env NESTED ../nested.sql
          mysql_note "loading $NESTED"
          mysql_warn <<<'from standard input'
          docker_process_init_files "$NESTED"
          """);
      Program.run(
          "chmod",
          "+x",
          container.script(
              "4.sh",
              """
              #!/bin/sh -e
              polarj sql -D "$MYSQL_DATABASE" -e 'INSERT INTO t (v) VALUES (4)'
              mkfifo gate; echo paused; cat gate
              """));
      container.script("5.txt", "");
      Run first =
          container.start(
              "mysqld",
              "--stop-timeout=170",
              "--max-allowed-packet",
              "32M",
              "--collation-server=latin1_bin",
              "--character-set-server=latin1",
              "--log-bin",
              "--gtid-mode=ON",
              "--enforce-gtid-consistency",
              "--binlog-row-image=full",
              "--skip-name-resolve",
              "--innodb-page-size=16K",
              "--server-id=1",
              "--innodb-flush-log-at-trx-commit=2",
              "--sort-buffer-size=1M",
              "--div-precision-increment=99",
              "--loose-lower-case-table-names=1");
      first.awaitOutput("paused");
      assertThat(first.printed().lines().filter(line -> line.startsWith("warning: --")))
          .map(line -> line.split(" ", -1)[1])
          .containsExactly(
              "--div-precision-increment",
              "--innodb-flush-log-at-trx-commit",
              "--loose-lower-case-table-names",
              "--server-id",
              "--sort-buffer-size");
      assertThat(first.printed()).contains("[Note] loading", "[Warn] from standard input");
      assertThat(Files.getAttribute(root.resolve("volume/data"), "unix:uid")).isEqualTo(999);
      assertThat(container.healthy()).isFalse();
      for (int port : new int[] {3306, 3307, 3405}) {
        assertThatThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), port).close())
            .isInstanceOf(ConnectException.class);
      }
      assertThat(Program.run("ss", "-Hltn").lines()).allMatch(line -> line.contains("127.0.0.1"));
      Files.writeString(root.resolve("volume/gate"), "");
      first.awaitOutput(READY);
      assertThat(container.healthy()).isTrue();
      try (SqlSession app = connect("app")) {
        assertThat(app.run("SELECT @@max_allowed_packet >> 20")).isEqualTo("32");
        assertThat(app.run("SELECT @@collation_database")).isEqualTo("latin1_bin");
        assertThat(app.run("SELECT @@log_bin")).isEqualTo("1");
        app.fails(1044, "USE myXshop");
        app.run("BEGIN", "DELETE FROM t");
        first.process.destroy();
        first.assertExit(0, "warning: ignoring");
      }
      assertThat(container.healthy()).isFalse();

      container.variables.keySet().removeIf(name -> name.startsWith("MYSQL_"));
      Run second =
          container.start("--stop-timeout=0", "--readers=0", "--readers=1", "--skip-name-resolve");
      second.awaitOutput(READY);
      try (SqlSession admin = connect("root")) {
        assertThat(admin.run("SELECT GROUP_CONCAT(HEX(v) ORDER BY id) FROM t"))
            .isEqualTo("FF,33,34");
      }
      second.process.destroy();
      second.assertExit(143, "the next start recovers");
    }
  }

  static final class Unfinished implements Sandbox.Scenario {
    @Override
    public void run(Path root) throws Exception {
      Container container = new Container(root);
      container.script("1.sh", "mkfifo gate; echo paused; cat gate");
      container.start("--no-such-option").assertExit(78, "cannot apply --no-such-option");
      container.start("--data=" + root.resolve("scripts/data")).assertExit(1, "chown -R 999");
      container.start("--lower-case-table-names=1").assertExit(78, "fixed at '0'");
      container
          .start("--character-set-server=latin1", "--collation-server=utf8mb4_bin")
          .assertExit(78, "another option changes it");
      Run interrupted = container.start("--stop-timeout=170");
      interrupted.awaitOutput("paused");
      interrupted.process.destroy();
      interrupted.assertExit(0, "cancelled");
      container.start().assertExit(78, "the database is incomplete");

      container.variables.put("POLARJ_DATA", root.resolve("volume/second").toString());
      container.script("0.sql.gz", "not compressed");
      container.start().assertExit(1, "0.sql.gz failed");
      container.start().assertExit(78, "the database is incomplete");
    }
  }

  /** With the driver and the options of Testcontainers' MySQL module. */
  private static SqlSession connect(String user) throws SQLException {
    String url =
        "jdbc:mysql://" + OUTSIDE + ":3306/my_shop?useSSL=false&allowPublicKeyRetrieval=true";
    return new SqlSession(DriverManager.getConnection(url, user, PASSWORD));
  }

  private static final class Container {
    final Map<String, String> variables = new HashMap<>();
    private final Path root;
    private final TestImage image;

    Container(Path root) throws IOException, InterruptedException {
      this.root = root;
      image = new TestImage(root);
      image.attach(root.resolve("volume"), TestImage.VOLUME, false);
      Program.run("ip", "link", "set", "lo", "up");
      Files.createDirectory(root.resolve("scripts"));
      Files.writeString(root.resolve("small.conf"), Tool.SMALL + "\ndisk.engine = file");
      Path secret = Files.writeString(root.resolve("secret"), PASSWORD + "\n");
      variables.put("POLARJ_DATA", root.resolve("volume/data").toString());
      variables.put("MYSQL_ROOT_PASSWORD_FILE", secret.toString());
      variables.put("MYSQL_DATABASE", "my_shop");
      variables.put("MYSQL_USER", "app");
      variables.put("MYSQL_PASSWORD", PASSWORD);
    }

    String script(String name, String text) throws IOException {
      return Files.writeString(root.resolve("scripts", name), text, ISO_8859_1).toString();
    }

    Run start(String... arguments) throws IOException {
      List<String> all = new ArrayList<>(List.of(arguments));
      all.addAll(List.of("--settings=../small.conf", "--scripts=../scripts"));
      return run("entrypoint", all);
    }

    boolean healthy() throws IOException, InterruptedException {
      return run("healthcheck", List.of()).process.waitFor() == 0;
    }

    private Run run(String program, List<String> arguments) throws IOException {
      ProcessBuilder builder = image.asUser(List.of(), List.of(image.program(program)));
      builder.command().addAll(arguments);
      builder.environment().putAll(variables);
      Path output = Files.createTempFile(root, "output", "");
      builder
          .directory(root.resolve("volume").toFile())
          .redirectErrorStream(true)
          .redirectOutput(output.toFile());
      return new Run(builder.start(), output);
    }
  }

  private record Run(Process process, Path output) {
    void awaitOutput(String text) throws IOException {
      await()
          .atMost(LIMIT)
          .until(() -> !process.isAlive() || printed().contains(text) || printed().contains(READY));
      assertThat(printed()).contains(text);
    }

    void assertExit(int code, String text) throws IOException, InterruptedException {
      assertThat(process.waitFor(LIMIT)).as("has exited: %s", printed()).isTrue();
      assertThat(printed()).contains(text).doesNotContain(PASSWORD);
      assertThat(process.exitValue()).as("%s", printed()).isEqualTo(code);
    }

    String printed() throws IOException {
      return Files.readString(output);
    }
  }
}
