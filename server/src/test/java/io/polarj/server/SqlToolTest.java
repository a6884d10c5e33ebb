package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.server.config.Settings;
import io.polarj.server.embedded.EmbeddedPolarJ;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code polarj sql} against a cluster whose root has a password. */
final class SqlToolTest {
  @TempDir static Path data;
  @AutoClose private static EmbeddedPolarJ cluster;

  @BeforeAll
  static void start() throws IOException {
    Files.writeString(data.resolve(Settings.FILE), Tool.SMALL + "user.root.password = a&b\n");
    cluster = EmbeddedPolarJ.start(data);
  }

  private static Tool sql(String... arguments) {
    return Tool.run(new String[] {"sql", "--data", data.toString()}, arguments);
  }

  @Test
  void printsTabSeparatedValuesForPrograms() {
    assertThat(sql("-e", "SELECT 'é\\tb' AS a, NULL AS n, x'00ff' AS b").done().out())
        .isEqualTo("a\tn\tb\né\\tb\tNULL\t0x00FF\n");
  }

  @Test
  void tablesAlignWideCharactersAndShowControlCharactersAsText() {
    assertThat(sql("-t", "-e", "SELECT '数据' AS a, '\033c' AS b").done().out())
        .startsWith(
            """
            +------+-------+
            | a    | b     |
            +------+-------+
            | 数据 | \\x1Bc |
            +------+-------+
            1 row (\
            """);
  }

  @Test
  void scriptsAreSplitOutsideQuotesAndComments(@TempDir Path directory) throws IOException {
    String script =
        """
        \uFEFF-- it's a comment;\r
        SELECT 'a;\\'', /* ; */ "b
        c" AS `;`; SELECT 2--1; # ;
        DELIMITER //
        SELECT 4; SELECT 5//
        DELIMITER ;
        /*!40101 SELECT 6 */;
        SELECT 7 AS n\\G SELECT 8
        """;
    Path file = Files.writeString(directory.resolve("script.sql"), script);
    assertThat(sql("-N", file.toString()).done().out())
        .startsWith("a;'\tb\\nc\n3\n4\n5\n6\n***")
        .endsWith("***\nn: 7\n8\n");
  }

  @Test
  void aScriptStopsAtItsFirstErrorAndNamesTheLine() {
    Tool tool = sql("-N", "-e", "SELECT 1;\n\nSELECT nothing;\nSELECT 2");
    assertThat(tool.code()).isOne();
    assertThat(tool.out()).isEqualTo("1\n");
    assertThat(tool.err()).startsWith("ERROR 1054 (42S22) at line 3: Unknown column 'nothing'");
  }

  @Test
  void bytesThatAreNotUtf8AreRefusedInsteadOfReplaced(@TempDir Path directory) throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("latin1.sql"), "\nSELECT 'é'", StandardCharsets.ISO_8859_1);
    assertThat(sql(file.toString()).err()).contains("line 2 is not valid UTF-8");
  }

  @Test
  void theClustersPasswordIsNotSentToANamedHost() {
    assertThat(sql("--host", "127.0.0.1", "-P", "" + cluster.port(), "-e", "SELECT 1").err())
        .contains("Access denied", "give the password with -p");
  }
}
