package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.polarj.server.cluster.TestPorts;
import io.polarj.server.config.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * The package as a user installs it: read-only, under a path with a space, called through a symlink
 * by a user other than root, with no Maven on the PATH.
 */
final class PackageIT {
  private static final boolean ROOT = System.getProperty("user.name").equals("root");
  private static final String NOBODY = "65534";
  private static final String STOP = "polarj down";
  private static final Pattern LIBRARY =
      Pattern.compile(
          "(?m)^ +(?<licences>(?:\\([^ )]+\\) )+).*\\([^: ]+:(?<artifact>[^: ]+):(?<version>\\S+) - ");

  @TempDir static Path root;
  private static Path installation;
  private static Path commands;
  private Path home;

  @BeforeAll
  static void install() throws Exception {
    installation = Files.createDirectory(root.resolve("polarj package"));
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
    for (String tool :
        List.of("bash", "uname", "dirname", "readlink", "sed", "nproc", "grep", "tr", "rm")) {
      Path found = Path.of(Program.run("sh", "-c", "command -v " + tool).strip());
      Files.createSymbolicLink(commands.resolve(tool), found);
    }
    // At its usual low priority, the backup would starve on a busy machine.
    Files.createSymbolicLink(commands.resolve("nice"), Path.of("/usr/bin/env"));
    Program.run("chmod", "755", root.toString(), commands.toString(), installation.toString());
    Program.run("chmod", "-R", "a-w", installation.toString());
  }

  @AfterAll
  static void allowRemoval() throws Exception {
    Program.run("chmod", "-R", "u+w", root.toString());
  }

  @Test
  void everyLibraryHasItsLicenceTextAndTheNoticeThatItRequires() throws IOException {
    String notice = Files.readString(installation.resolve("NOTICE"));
    List<MatchResult> libraries =
        LIBRARY
            .matcher(Files.readString(installation.resolve("THIRD-PARTY.txt")))
            .results()
            .toList();
    assertThat(jars().stream().filter(jar -> !jar.getFileName().toString().startsWith("polarj-")))
        .allMatch(jar -> libraries.stream().anyMatch(library -> isOf(jar, library)));
    for (MatchResult library : libraries) {
      List<String> licences =
          List.of(library.group("licences").strip().replaceAll("[()]", "").split(" ", -1));
      licences.forEach(
          id -> assertThat(installation.resolve("licenses/" + id + ".txt")).isNotEmptyFile());
      boolean copyleft = licences.stream().anyMatch(id -> id.matches("(L?GPL|EPL|MPL|EPSG).*"));
      boolean attribution = licences.stream().anyMatch(id -> id.matches("MIT|BSD.*"));
      if (copyleft || (attribution && !hasLicenceFile(library))) {
        assertThat(notice).contains(library.group("artifact"));
      }
    }
  }

  private static boolean isOf(Path jar, MatchResult library) {
    return jar.getFileName()
        .toString()
        .startsWith(library.group("artifact") + "-" + library.group("version"));
  }

  private static boolean hasLicenceFile(MatchResult library) throws IOException {
    Path jar = jars().stream().filter(file -> isOf(file, library)).findAny().orElseThrow();
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      return zip.stream()
          .anyMatch(entry -> entry.getName().matches("(.*/)?LICENSE(\\.md|\\.txt)?"));
    }
  }

  private static List<Path> jars() throws IOException {
    try (Stream<Path> files = Files.list(installation.resolve("lib"))) {
      return files.sorted().toList();
    }
  }

  /** An AOT cache works only with the order of its training, on whatever file system. */
  @Test
  void theClassPathIsSorted(@TempDir Path directory) throws IOException, InterruptedException {
    home = directory;
    Program.run("chmod", "755", home.toString());
    String properties = shell("POLARJ_JAVA_OPTS=-XshowSettings:properties polarj --version 2>&1");
    assertThat(properties.lines().map(String::strip).filter(line -> line.endsWith(".jar")))
        .map(line -> line.replace("java.class.path = ", ""))
        .containsExactlyElementsOf(jars().stream().map(Path::toString).toList());
  }

  /** The page runs as written, except that its cluster is smaller and uses free ports. */
  @Test
  void theTutorialPrintsWhatItShows() throws Exception {
    home = Files.createDirectory(root.resolve("home"));
    Path data = Files.createDirectory(home.resolve("polarj-data"));
    Files.writeString(data.resolve(Settings.FILE), Tool.SMALL.replace("256M", "512M"));
    if (ROOT) {
      Program.run("chown", "-R", NOBODY, home.toString());
    }
    int port = TestPorts.freeBase();
    String page =
        Files.readString(installation.resolve("docs/TUTORIAL.md"))
            .replaceAll("\\b3406\\b", String.valueOf(port))
            .replaceAll("\\b3407\\b", String.valueOf(port + 1));
    List<TutorialStep> steps = TutorialStep.parse(page);
    assertThat(steps).hasSize((int) page.lines().filter(line -> line.startsWith("$ ")).count());

    // The tutorial's first cluster has a process per role, and its second has one process.
    Iterator<Executable> beforeEachStop =
        List.<Executable>of(
                this::assertLargeLiteralFitsTheDefaultHeap, () -> assertBenchmarkRuns(port))
            .iterator();
    try {
      for (TutorialStep step : steps) {
        if (step.command().equals(STOP)) {
          assertDoesNotThrow(beforeEachStop.next());
          assertThat(
                  Program.run(
                      "find",
                      data.toString(),
                      "-ignore_readdir_race",
                      "-perm",
                      "/077",
                      "!",
                      "-name",
                      Settings.FILE))
              .as("files that other users can access")
              .isEmpty();
        }
        assertThat(shell(step.command())).as(step.command()).matches(step::shows, step.shown());
      }
    } finally {
      shell(STOP);
    }
    assertThat(beforeEachStop).isExhausted();
  }

  private void assertBenchmarkRuns(int port) throws IOException, InterruptedException {
    String sysbench =
        "polarj bench sysbench oltp_read_write --table-size 100 --url jdbc:mariadb://127.0.0.1:%d/shop "
            .formatted(port);
    shell(sysbench + "prepare");
    assertThat(shell(sysbench + "run --time 1")).contains("transactions");
    assertThat(shell("polarj sql -N -e 'SELECT COUNT(*) FROM shop.sbtest1'")).isEqualTo("100\n");
  }

  private void assertLargeLiteralFitsTheDefaultHeap() throws IOException, InterruptedException {
    String script =
        "CREATE TABLE big (v LONGBLOB); INSERT INTO big VALUES (_binary'%s'); SELECT LENGTH(v) FROM big"
            .formatted("blob €\\0\\'".repeat(5_000_000));
    Files.writeString(home.resolve("big.sql"), script);
    assertThat(shell("polarj sql -N -D shop big.sql")).isEqualTo("50000000\n");
  }

  private String shell(String line) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    if (ROOT) {
      command.addAll(List.of("setpriv", "--reuid", NOBODY, "--regid", NOBODY, "--clear-groups"));
    }
    command.addAll(List.of(commands.resolve("bash").toString(), "-o", "pipefail", "-c", line));
    ProcessBuilder builder = new ProcessBuilder(command).directory(home.toFile());
    builder.environment().clear();
    builder.environment().put("PATH", commands.toString());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("POLARJ_JAVA_OPTS", "-Xmx1g -XX:TieredStopAtLevel=1");
    return Program.run(builder);
  }
}
