package io.polarj.sql.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** ExtractValue and UpdateXML with large and malformed input. The corpus covers their answers. */
@NullMarked
final class XmlLimitsTest {
  @AutoClose private static ServerFixture server;
  @AutoClose private static RawClient root;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    server = ServerFixture.start(directory);
    root = RawClient.connect(server.port);
  }

  private static RawClient.Reply extract(String xml, String path) throws IOException {
    return root.query("SELECT COALESCE(ExtractValue(%s, %s), 'null')".formatted(xml, path));
  }

  @Test
  void filesAndEntitiesAreNeverRead(@TempDir Path directory) throws IOException {
    String file =
        Files.writeString(directory.resolve("f"), "<!ENTITY e 'text'>").toUri().toString();
    assertThat(extract("'<!DOCTYPE a SYSTEM \"" + file + "\"><a>&e;</a>'", "'/a'").values())
        .containsExactly("&e;");
    String declared = "'<!DOCTYPE a [<!ENTITY e SYSTEM \"" + file + "\">]><a>&e;</a>'";
    assertThat(extract(declared, "'/a'").values()).containsExactly("null");
    assertThat(extract("'<a/>'", "'document(\"" + file + "\")'").message())
        .startsWith("XPATH syntax error");
  }

  @Test
  void aMalformedFragmentDoesNotBlockItsTable() throws IOException {
    root.run(
        "CREATE TABLE t (id INT PRIMARY KEY, x TEXT, v VARCHAR(9) AS (ExtractValue(x, '/a')))");
    root.run("INSERT INTO t (id, x) VALUES (1, '<a>'), (2, '<a>b</a>')");
    root.run("CREATE INDEX v ON t (v)");
    root.run("ALTER TABLE t FORCE");
    assertThat(root.run("SELECT id FROM t WHERE v IS NULL").values()).containsExactly("1");
    assertThat(root.query("ALTER TABLE t ADD w TEXT AS (ExtractValue(x, '/a[$@i]'))").error())
        .isNotZero();
  }

  @Test
  void ordinaryPathsStayWithinTheWorkLimitOnLongLists() throws IOException {
    String list = "CONCAT(REPEAT('<a k=\"1\">x</a>', 20000), '<a k=\"2\">y</a>')";
    for (String path : new String[] {"/a[last()]", "//a[@k=2]", "(/a|//a)[.=\"y\"]"}) {
      assertThat(extract(list, "'" + path + "'").values()).as(path).containsExactly("y");
    }
  }

  @Test
  void nestingAndRepeatedWorkAreBounded() throws IOException {
    assertThat(extract("REPEAT('<a>', 50000)", "'//a'").values()).containsExactly("null");
    assertThat(root.run("SHOW WARNINGS").values()).containsExactly("Warning");
    assertThat(extract("'<a/>'", "REPEAT('(', 400)").message()).contains("nested brackets");
    assertThat(extract("'<a/>'", "REPEAT('-', 50000)").message()).contains("tokens");
    assertThat(extract("'<a/>'", "CONCAT(REPEAT('-', 498), 1)").values()).containsExactly("1");
    assertThat(extract("REPEAT('<a/>', 1000)", "'/*[/*[/b]]'").message()).contains("too often");
  }

  @Test
  void randomInputGivesAnAnswerOrAnXPathError() throws IOException {
    String[] markup = "<a>,</a>,<b k=1/>,x,<,>,/,\",=,<?,?>,<!,<!--,-->,<![CDATA[,]]>,é".split(",");
    String[] tokens =
        "/ // a b @k @* * . .. [ ] ( ) 1 \" | = < - , : :: $ $@v count( sum( text() substring( following:: preceding:: ancestor:: namespace:: processing-instruction() not( div"
            .split(" ");
    Random random = new Random(1);
    for (int round = 0; round < 600; round++) {
      String sql =
          "SELECT %s"
              .formatted(round % 2 == 0 ? "ExtractValue('%s', '%s')" : "UpdateXML('%s', '%s', 'n')")
              .formatted(
                  round % 3 == 0 ? join(markup, random) : "<a k=1><b>2</b>3<b/></a>",
                  round % 3 == 0 ? "//*[1]" : join(tokens, random));
      RawClient.Reply reply = root.query(sql);
      if (reply.error() != 0) {
        assertThat(reply.message()).as(sql).contains("XPATH");
      }
    }
  }

  private static String join(String[] parts, Random random) {
    StringBuilder text = new StringBuilder();
    random.ints(1 + random.nextInt(5), 0, parts.length).forEach(i -> text.append(parts[i]));
    return text.toString();
  }
}
