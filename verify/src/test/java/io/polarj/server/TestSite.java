package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.disk.PrivateFiles;
import io.polarj.server.config.Settings;
import io.polarj.server.config.TopologyFile;
import io.polarj.testbed.site.Site;
import io.polarj.testbed.site.SiteHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** A {@link Site} with the tests' settings, clients and tools. */
@NullMarked
final class TestSite extends Site {
  private static final int LOG_LINES = 40;

  TestSite(Path root) {
    super(root);
  }

  /** Writes the bundles of a new cluster on all hosts. {@code settings} has one on each line. */
  void init(String settings) {
    initCluster(Tool.SMALL_SIZES + settings);
  }

  /** Replaces the first match in the topology, and writes the bundles again. */
  void editTopology(String regex, String replacement) throws IOException {
    Path file = bundles().resolve(TopologyFile.FILE);
    String text = Files.readString(file);
    assertThat(text).containsPattern(regex);
    PrivateFiles.write(file, text.replaceFirst(regex, replacement));
    init(List.of());
  }

  /** Runs a tool with the host's directory, but outside its namespace, which saves a JVM. */
  Tool tool(SiteHost via, String... line) {
    return Tool.run(line, "--data", via.data().toString());
  }

  /** Starts one writer on each host. */
  TransferLoad startLoad() throws SQLException {
    return new TransferLoad(
        hosts().stream().map(host -> url(host, PORT)).toList(), this::isStarting);
  }

  String url(SiteHost host, int port) {
    return "jdbc:mariadb://%s:%d/?user=root&password=%s"
        .formatted(host.address(), port, rootPassword());
  }

  Settings settings() {
    return Settings.read(hosts().getFirst().data());
  }

  SqlSession sql(SiteHost host) throws SQLException {
    return SqlSession.open(url(host, PORT));
  }

  /** Prints the end of every log, because the directory is deleted after a failure too. */
  void printLogs() throws IOException {
    try (Stream<Path> files = Files.walk(root(), 4)) {
      for (Path file :
          files.filter(path -> path.toString().matches(".*\\.(log|out)")).sorted().toList()) {
        List<String> lines = Files.readAllLines(file);
        System.out.println("--- " + root().relativize(file));
        lines
            .subList(Math.max(0, lines.size() - LOG_LINES), lines.size())
            .forEach(System.out::println);
      }
    }
  }
}
