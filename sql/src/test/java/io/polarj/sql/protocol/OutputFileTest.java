package io.polarj.sql.protocol;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** SELECT ... INTO OUTFILE and DUMPFILE. The expected bytes are those that MySQL 8.4 writes. */
class OutputFileTest {
  @TempDir Path directory;
  private Path allowed;
  private ServerFixture server;
  private RawClient root;

  @BeforeEach
  void start() throws IOException {
    allowed = Files.createDirectory(directory.resolve("export"));
    server = ServerFixture.start(Files.createDirectory(directory.resolve("data")));
    server.services.globals().define("secure_file_priv", allowed.toString());
    root = RawClient.connect(server.port);
    root.run(
        "CREATE TABLE t (i INT, s VARCHAR(20), b VARBINARY(20), d DATE, l CHAR(1) CHARSET latin1)");
    root.run(
        "INSERT INTO t VALUES (-1, 'a\tb\n\"c\",é', 0x005C, '2020-01-02', 'é'), (NULL, '', NULL, NULL, 'N')");
  }

  @AfterEach
  void stop() throws IOException {
    root.close();
    server.close();
  }

  private String written(String sql) throws IOException {
    root.run(sql);
    String bytes = Files.readString(allowed.resolve("f"), ISO_8859_1);
    Files.delete(allowed.resolve("f"));
    return bytes;
  }

  @Test
  void filesHaveTheBytesOfMysql() throws IOException {
    assertThat(written("SELECT * FROM t WHERE i = -1 OR s = '' INTO OUTFILE 'f'"))
        .isEqualTo("-1\ta\\\tb\\\n\"c\",Ã©\t\\0\\\\\t2020-01-02\té\n\\N\t\t\\N\t\\N\tN\n");
    assertThat(
            written(
                "SELECT * INTO OUTFILE 'f' CHARSET latin1 FIELDS TERMINATED BY ',' OPTIONALLY ENCLOSED BY '\"' LINES STARTING BY '>' TERMINATED BY '\r\n' FROM t LIMIT 1"))
        .isEqualTo(">-1,\"a\tb\n\\\"c\\\",é\",\"\\0\\\\\",\"2020-01-02\",\"é\"\r\n");
    assertThat(written("SELECT i, l FROM t INTO OUTFILE 'f' FIELDS ENCLOSED BY '\"' ESCAPED BY ''"))
        .isEqualTo("\"-1\"\t\"é\"\nNULL\t\"N\"\n");
    assertThat(written("SELECT i, b FROM t INTO DUMPFILE 'f'")).isEqualTo("-1\0\\\0\0");
  }

  @Test
  void loadDataReadsSeededValuesBack() throws IOException {
    Random random = new Random(1);
    Supplier<String> hex =
        () ->
            random
                .ints(random.nextInt(6), 0, 10)
                .mapToObj(i -> "00090A0D222C5C4E303B".substring(2 * i, 2 * i + 2))
                .collect(Collectors.joining("", "X'", "'"));
    root.run(
        "INSERT INTO t (i, s, b) VALUES "
            + IntStream.range(0, 300)
                .mapToObj(i -> "(%d, %s, %s)".formatted(i, hex.get(), hex.get()))
                .collect(Collectors.joining(",")));
    root.run("CREATE TABLE copy LIKE t");
    String rows = "SELECT CONCAT_WS('|', i, HEX(s), HEX(b), d, l) FROM ";
    for (String format :
        List.of(
            "",
            "FIELDS TERMINATED BY ',' ENCLOSED BY '\"'",
            "FIELDS TERMINATED BY ';' OPTIONALLY ENCLOSED BY '\"' LINES TERMINATED BY '\r\n'")) {
      root.run("SELECT * FROM t INTO OUTFILE 'f' CHARSET utf8mb4 " + format);
      root.run("TRUNCATE copy");
      written("LOAD DATA INFILE 'f' INTO TABLE copy " + format);
      assertThat(root.run(rows + "copy").values())
          .as(format)
          .isEqualTo(root.run(rows + "t").values());
    }
  }

  @Test
  void filesAreNewAndConfinedToTheirDirectory() throws IOException {
    Path outside = Files.createDirectory(directory.resolve("export-other"));
    Files.createSymbolicLink(allowed.resolve("link"), outside);
    Files.createSymbolicLink(allowed.resolve("dangling"), outside.resolve("f"));
    Files.writeString(allowed.resolve("old"), "kept");
    for (String name : List.of(outside + "/f", "../export-other/f", "link/f")) {
      assertThat(root.query("SELECT 1 INTO OUTFILE '" + name + "'").error())
          .as(name)
          .isEqualTo(1290);
    }
    assertThat(root.query("SELECT 1 INTO OUTFILE 'dangling'").error()).isEqualTo(1086);
    assertThat(root.query("SELECT 1 INTO DUMPFILE 'old'").error()).isEqualTo(1086);
    assertThat(root.query("SELECT 1 INTO DUMPFILE 'absent/f'").error()).isEqualTo(1004);
    assertThat(allowed.resolve("old")).hasContent("kept");
    assertThat(outside).isEmptyDirectory();
    server.services.globals().define("secure_file_priv", "NULL");
    assertThat(root.query("SELECT 1 INTO OUTFILE 'f'").error()).isEqualTo(1290);
  }

  @Test
  void refusedOrFailedStatementLeavesNoFile() throws IOException {
    root.run("CREATE USER plain");
    root.run("CREATE DEFINER = plain PROCEDURE export() SELECT 1 INTO OUTFILE 'f'");
    root.run("GRANT EXECUTE ON test.* TO plain");
    assertThat(root.query("CALL export()").error()).isEqualTo(1227);
    assertThat(root.query("SELECT (SELECT s FROM t) FROM t INTO OUTFILE 'f'").error())
        .isEqualTo(1242);
    assertThat(root.query("INSERT INTO t (i) SELECT 1 INTO OUTFILE 'f'").error()).isEqualTo(3954);
    root.run("EXPLAIN SELECT * FROM t INTO OUTFILE 'f'");
    assertThat(allowed).isEmptyDirectory();
  }
}
