package io.polarj.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.github.luben.zstd.Zstd;
import io.polarj.platform.disk.PrivateFiles;
import io.polarj.server.config.Settings;
import io.polarj.server.embedded.EmbeddedPolarJ;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Encrypted backups, redo and cold data, through SQL and the command line. */
@Tag("heavy")
@NullMarked
class EncryptionClusterTest {
  private static final String OLD = "0f".repeat(32);
  private static final String NEW = "a7".repeat(32);
  private static final String SECRET = "Zq7xK2mVw9RtB4";
  private static final String ROWS = "SELECT COUNT(*) FROM early JOIN late USING (note)";

  private Path root;
  private Path key;
  private String target;

  @BeforeEach
  void createKey(@TempDir Path directory) throws IOException {
    root = directory;
    key = root.resolve("key");
    target = root.resolve("target").toString();
    PrivateFiles.write(key, OLD);
  }

  @Test
  void aClusterRotatesItsKeyAndIsRestoredWithTheNewOne() throws Exception {
    Path data =
        configure(
            "data",
            Tool.SMALL
                + """
                backup.key.file = ROOT/key
                backup.archive = ROOT/target
                cold.target = ROOT/cold
                backup.plain.targets = ROOT/plain/, ROOT/plain-cold
                """);
    String plain = root.resolve("plain").toString();
    try (EmbeddedPolarJ cluster = EmbeddedPolarJ.start(data, 1);
        SqlSession sql = SqlSession.open(cluster.jdbcUrl("app"));
        SqlSession replica = SqlSession.open(cluster.replicaJdbcUrl(1, "app"))) {
      createColdTable(sql, "early");
      tool(data, "backup", "create").done();
      tool(data, "backup", "create", "--to", plain, "--include-cold").done();
      PrivateFiles.write(key, OLD + "\n" + NEW);
      assertThat(tool(data, "key", "rotate").done().out()).contains("keeps its key");
      PrivateFiles.write(key, NEW + "\n" + OLD);
      assertThat(tool(data, "key", "rotate").done().out()).doesNotContain(OLD, NEW, "warning");
      PrivateFiles.write(key, NEW);
      assertThat(tool(data, "key", "status").done().out()).contains("target needs", "cold needs");
      tool(data, "backup", "create", "--include-cold").done();
      createColdTable(sql, "late");
      await().atMost(2, MINUTES).ignoreExceptions().until(() -> replica.run(ROWS).equals("1"));
      sql.run("CREATE TABLE finished (a INT)", "DROP TABLE finished");
      await()
          .atMost(2, MINUTES)
          .until(() -> tool(data, "backup", "list", "--ddl").out().contains("DROP TABLE"));
      tool(data, "cold", "prune").done();
      tool(data, "check").done();
    }
    assertOnlyPlainStoresRevealTheSecret(plain);
    assertThat(tool(data, "backup", "prune", "--keep", "1").done().out())
        .contains("removed backup");
    tool(data, "backup", "verify").done();
    assertThat(tool(data, "key", "rotate", target + "-absent").err()).contains("keep all keys");
    assertUnreadable("", target, "is encrypted; set backup.key.file");
    assertUnreadable("backup.key.command = echo " + OLD, target, "wrong key");
    assertUnreadable("backup.key.file = ROOT/key", plain, "is not encrypted");

    Path restored = configure("restored", "backup.key.command = cat ROOT/key");
    tool(restored, "restore", "--from", target, "--direct").done();
    assertThat(restored.resolve(Settings.FILE)).content().contains("chunk.size = 64M");
    try (EmbeddedPolarJ cluster = EmbeddedPolarJ.start(restored);
        SqlSession sql = SqlSession.open(cluster.jdbcUrl("app"))) {
      assertThat(sql.run(ROWS)).isEqualTo("1");
    }
  }

  @Test
  void theKeyCommandIsASecretAndExcludesTheFile() throws IOException {
    String command = "backup.key.command = echo " + OLD;
    assertThat(Settings.read(configure("one", command)).listing()).doesNotContain(OLD);
    Path both = configure("both", command + "\nbackup.key.file = ROOT/key");
    assertThat(tool(both, "key", "status").err()).contains("not both").doesNotContain(OLD);
  }

  private void assertOnlyPlainStoresRevealTheSecret(String plain) throws IOException {
    tool(configure("control", "cold.target = ROOT/plain-cold"), "restore", "--from", plain).done();
    Path converted =
        configure("converted", "backup.key.file = ROOT/key\nbackup.plain.targets = ROOT/plain");
    tool(converted, "restore", "--from", plain).done();
    assertThat(objectsWith(SECRET, "plain")).isNotEmpty();
    assertThat(objectsWith(SECRET, "plain-cold")).isNotEmpty();
    for (String store : List.of("target", "cold", "converted/cold")) {
      for (String text : List.of(SECRET, OLD, NEW, root.toString())) {
        assertThat(objectsWith(text, store)).isEmpty();
      }
    }
  }

  /** Searches the names, the raw bytes, and the frames of plain backup objects. */
  private List<Path> objectsWith(String text, String store) throws IOException {
    List<Path> found = new ArrayList<>();
    try (Stream<Path> files = Files.walk(root.resolve(store))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        byte[] object = Files.readAllBytes(file);
        String raw = new String(object, ISO_8859_1);
        String visible = root.relativize(file) + raw;
        if (raw.startsWith("PJB\1") || raw.startsWith("PJB\2")) {
          byte[] frame = Arrays.copyOfRange(object, 36, object.length);
          visible +=
              new String(Zstd.decompress(frame, (int) Zstd.getFrameContentSize(frame)), ISO_8859_1);
        }
        if (visible.contains(text)) {
          found.add(file);
        }
      }
    }
    return found;
  }

  private void assertUnreadable(String settings, String from, String message) throws IOException {
    Path data = configure("other", settings);
    for (String command :
        List.of("backup list", "backup verify", "backup prune --keep=1", "restore")) {
      Tool result = Tool.run(command.split(" "), "--from", from, "--data", data.toString());
      assertThat(result.err()).contains(message).doesNotContain(OLD, NEW, "damaged");
      assertThat(result.code()).isOne();
    }
  }

  private static void createColdTable(SqlSession sql, String name) {
    sql.run(
        "CREATE TABLE " + name + " (id INT PRIMARY KEY, note VARCHAR(40)) ENGINE = XENGINE",
        "INSERT INTO " + name + " VALUES (1, '" + SECRET + "')",
        "ALTER TABLE " + name + " COLD_STORAGE = 1");
  }

  private Path configure(String name, String settings) throws IOException {
    Path data = Files.createDirectories(root.resolve(name));
    PrivateFiles.write(data.resolve(Settings.FILE), settings.replace("ROOT", root.toString()));
    return data;
  }

  private static Tool tool(Path data, String... line) {
    return Tool.run(line, "--data", data.toString());
  }
}
