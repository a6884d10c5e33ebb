package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.server.cluster.TestPorts;
import io.polarj.server.config.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Runs the code blocks of a task page in their order: shell commands, SQL through the proxy, and
 * settings. The page's ports become free ones, and its absolute paths move below a home directory.
 */
@NullMarked
final class TaskPage implements AutoCloseable {
  private static final Pattern STATEMENT_END = Pattern.compile("(?m);(?: +--.*)?$");
  private static final Pattern ABSOLUTE_PATH =
      Pattern.compile("(?<=[ =])(?=/(?:backups|etc|mnt|opt|usr|var)\\b)");
  private static final int DEFAULT_PORT = 3406;
  private static final int SECOND_PORT = 4406;
  private static final Pattern PORT = Pattern.compile("\\b(?:3[45]\\d\\d|4406)\\b");

  /** No cluster takes the default port, and `mysql` is MySQL's client and not MariaDB's. */
  private static final String PRELUDE =
      """
      set -euo pipefail
      PATH=$(dirname "$(readlink -f "$(command -v mysqld)")"):$PATH
      polarj() {
        if [[ $1 == up && $* != *--port* ]]; then set -- "$@" --port "$PORT"; fi
        if [[ $1 == up && $* != *--detach* ]]; then set -- "$@" --detach; fi
        "$INSTALLATION/bin/polarj" "$@"
      }
      """;

  private final Path installation;
  private final Path home;
  private final List<CodeBlock> pending;
  private final Map<String, String> replacements = new LinkedHashMap<>();
  private final List<Path> directories = new ArrayList<>();
  private final int secondPort;
  private int port = TestPorts.freeBase();
  private @Nullable ProxiedCluster cluster;
  private @Nullable SqlSession session;

  /** {@code secondPort} begins a further block of ports, for a second cluster. */
  TaskPage(Path installation, String name, Path home, int secondPort) throws IOException {
    this.secondPort = secondPort;
    this.installation = installation;
    this.home = home;
    pending = new ArrayList<>(CodeBlock.of(installation.resolve("docs").resolve(name)));
    pending.removeIf(block -> !block.isRunnable());
  }

  /** Starts a cluster in this JVM, in the default data directory. It has the database shop. */
  void start(int replicas, String settings) throws Exception {
    cluster = new ProxiedCluster(home.resolve("polarj-data"), replicas, false, local(settings));
    port = cluster.port();
    connect(cluster.proxyPort(), "shop?user=root");
  }

  /** Prepares a data directory for a small cluster that the shell starts. */
  void prepare(String directory) throws IOException {
    write(directory + "/" + Settings.FILE, Tool.SMALL);
    directories.add(home.resolve(directory));
  }

  /** Later SQL goes to this port. */
  void connect(int sqlPort, String schemaAndOptions) throws SQLException {
    disconnect();
    session =
        SqlSession.open(
            "jdbc:mariadb://127.0.0.1:%d/%s&sslMode=trust&allowLocalInfile=true"
                .formatted(sqlPort, schemaAndOptions));
  }

  /** The port that stands for one of the page's. */
  int port(int written) {
    return written == SECOND_PORT ? secondPort : port + written - DEFAULT_PORT;
  }

  Path write(String file, String content) throws IOException {
    Files.createDirectories(home.resolve(file).getParent());
    return Files.writeString(home.resolve(file), content);
  }

  /** Fills in a placeholder, or shrinks a size, in the blocks that have not run. */
  void replace(String written, Object actual) {
    assertThat(pending).as("blocks with " + written).anyMatch(block -> block.contains(written));
    replacements.put(written, actual.toString());
  }

  /** Omits the next block with this text, which one machine cannot run. */
  void skip(String text) {
    pending.remove(find(text));
  }

  /** Runs the blocks up to the next one with this text, and returns that one's output. */
  String runThrough(String text) throws Exception {
    String output = "";
    for (int count = find(text); count >= 0; count--) {
      output = run(pending.removeFirst());
    }
    return output;
  }

  /** Runs the next block with this text before its turn. */
  void runOnly(String text) throws Exception {
    run(pending.remove(find(text)));
  }

  /** Runs the remaining blocks, and returns the last one's output. */
  String runRest() throws Exception {
    String output = "";
    while (!pending.isEmpty()) {
      output = run(pending.removeFirst());
    }
    return output;
  }

  private int find(String text) {
    int index = pending.stream().map(block -> block.contains(text)).toList().indexOf(true);
    assertThat(index).as("the position of a block with " + text).isNotNegative();
    return index;
  }

  private String run(CodeBlock block) throws Exception {
    String text = local(block.text());
    for (Map.Entry<String, String> replacement : replacements.entrySet()) {
      text = text.replace(local(replacement.getKey()), replacement.getValue());
    }
    return switch (block.language()) {
      case "sh" -> bash(text);
      case "sql" -> sql(STATEMENT_END.splitAsStream(text.strip()).toArray(String[]::new));
      default -> {
        Settings.read(write("settings/" + Settings.FILE, text).getParent());
        yield "";
      }
    };
  }

  private String local(String text) {
    return ABSOLUTE_PATH
        .matcher(PORT.matcher(text).replaceAll(found -> "" + port(Integer.parseInt(found.group()))))
        .replaceAll(Matcher.quoteReplacement(home.toString()));
  }

  /** Returns the last column of the last statement's first row. */
  String sql(String... statements) {
    return String.valueOf(Objects.requireNonNull(session).run(statements));
  }

  /** Runs commands as if they were on the page. */
  String shell(String commands) throws IOException, InterruptedException {
    return bash(local(commands));
  }

  private String bash(String commands) throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder("bash", "-c", PRELUDE + commands);
    Map<String, String> environment = builder.directory(home.toFile()).environment();
    environment.keySet().removeIf(name -> name.startsWith("POLARJ_"));
    environment.put("INSTALLATION", installation.toString());
    environment.put("PORT", String.valueOf(port));
    environment.put("HOME", home.toString());
    environment.put("POLARJ_JAVA_HOME", System.getProperty("java.home"));
    environment.put("POLARJ_JAVA_OPTS", "-Xmx1g -XX:TieredStopAtLevel=1");
    environment.put("POLARJ_CLASS_CACHES", home.resolve("no-caches").toString());
    return Program.run(builder);
  }

  private void disconnect() throws SQLException {
    if (session != null) {
      session.close();
    }
  }

  @Override
  public void close() throws IOException, InterruptedException, SQLException {
    try (ProxiedCluster _ = cluster) {
      disconnect();
      for (Path directory : directories) {
        bash("polarj down --data " + directory);
      }
    }
    assertThat(pending).as("blocks that have not run").isEmpty();
  }
}
