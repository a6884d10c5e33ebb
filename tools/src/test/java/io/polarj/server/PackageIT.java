package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.server.cluster.TestPorts;
import io.polarj.server.config.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The package as a user installs it: read-only, under a path with a space, called through a symlink
 * by a user other than root, with no Maven on the PATH.
 */
final class PackageIT {
  private static final boolean ROOT = System.getProperty("user.name").equals("root");
  private static final String NOBODY = "65534";

  @TempDir static Path root;
  private static Path commands;
  private Path home;

  @BeforeAll
  static void install() throws Exception {
    Path installation = Files.createDirectory(root.resolve("polarj package"));
    String archive = System.getProperty("polarj.package");
    Program.run("tar", "-xzf", archive, "--strip-components=1", "-C", installation.toString());
    assertThat(installation.resolve("prometheus/alerts.yml")).content().contains("alert:");
    assertThat(installation.resolve("systemd/polarj.service")).content().contains("bin/polarj up");
    assertThat(installation.resolve("THIRD-PARTY.txt"))
        .content()
        .containsPattern("Apache.*calcite-core")
        .doesNotContain("io.polarj", "junit");
    commands = Files.createDirectory(root.resolve("commands"));
    Files.createSymbolicLink(commands.resolve("polarj"), installation.resolve("bin/polarj"));
    for (String tool : List.of("bash", "uname", "dirname", "readlink", "sed")) {
      Path found = Path.of(Program.run("sh", "-c", "command -v " + tool).strip());
      Files.createSymbolicLink(commands.resolve(tool), found);
    }
    Program.run("chmod", "755", root.toString(), commands.toString(), installation.toString());
    Program.run("chmod", "-R", "a-w", installation.toString());
  }

  @AfterAll
  static void allowRemoval() throws Exception {
    Program.run("chmod", "-R", "u+w", root.toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " --processes"})
  void startsAClusterAndRunsQueriesAndBenchmarks(String mode) throws Exception {
    home = Files.createTempDirectory(root, "home");
    Path data = Files.createDirectory(home.resolve("polarj-data"));
    Files.writeString(data.resolve(Settings.FILE), Tool.SMALL.replace("256M", "512M"));
    if (ROOT) {
      Program.run("chown", "-R", NOBODY, home.toString());
    }
    int port = TestPorts.freeBase();
    String target = " --table-size 100 --url jdbc:mariadb://127.0.0.1:" + port + "/bench";

    polarj("up --detach --readers 1 --port " + port + mode);
    try {
      polarj("sql -e", "CREATE DATABASE bench");
      polarj("bench sysbench oltp_read_write prepare" + target);
      assertThat(polarj("bench sysbench oltp_read_write run --time 1" + target))
          .contains("transactions");
      assertThat(polarj("sql -N -e", "SELECT COUNT(*) FROM bench.sbtest1")).isEqualTo("100\n");
      assertThat(Program.run("find", data.toString(), "-perm", "/077", "!", "-name", Settings.FILE))
          .as("files that other users can access")
          .isEmpty();
      if (mode.contains("processes")) {
        assertLargeLiteralFitsTheDefaultHeap();
      }
    } finally {
      polarj("down");
    }
  }

  private void assertLargeLiteralFitsTheDefaultHeap() throws IOException, InterruptedException {
    String script =
        "CREATE TABLE big (v LONGBLOB); INSERT INTO big VALUES (_binary'%s'); SELECT LENGTH(v) FROM big"
            .formatted("blob €\\0\\'".repeat(5_000_000));
    Files.writeString(home.resolve("big.sql"), script);
    assertThat(polarj("sql -N -D bench big.sql")).isEqualTo("50000000\n");
  }

  private String polarj(String words, String... more) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    if (ROOT) {
      command.addAll(List.of("setpriv", "--reuid", NOBODY, "--regid", NOBODY, "--clear-groups"));
    }
    command.add(commands.resolve("polarj").toString());
    command.addAll(List.of(words.split(" ")));
    command.addAll(List.of(more));
    ProcessBuilder builder = new ProcessBuilder(command).directory(home.toFile());
    builder.environment().clear();
    builder.environment().put("PATH", commands.toString());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("POLARJ_JAVA_OPTS", "-Xmx1g -XX:TieredStopAtLevel=1");
    return Program.run(builder);
  }
}
