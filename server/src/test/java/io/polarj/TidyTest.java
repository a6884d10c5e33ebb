package io.polarj;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Text checks on every Java file and pom of the repository. */
class TidyTest {
  /** Tests that may sleep, as module/path. Keep this empty: await the event instead. */
  private static final Set<String> ALLOWED_TO_SLEEP = Set.of();

  private static final Pattern SLEEP =
      Pattern.compile("Thread\\.sleep\\(|TimeUnit\\.[A-Z]+\\.sleep\\(");
  private static final Pattern UNFINISHED_MARKER =
      Pattern.compile("\\b(TO" + "DO|FIX" + "ME|XX" + "X)\\b");
  private static final Pattern EMPTY_CATCH = Pattern.compile("catch\\s*\\([^)]*\\)\\s*\\{\\s*\\}");

  private record Source(String path, String text) {}

  private static List<Path> modules;
  private static List<Source> sources;

  @BeforeAll
  static void readEverything() throws IOException {
    Path root = Repository.root();
    modules = Repository.modules();
    assertThat(modules).hasSizeGreaterThan(5);
    sources = new ArrayList<>();
    for (Path module : modules) {
      for (Path tree : List.of(module.resolve("src/main/java"), module.resolve("src/test/java"))) {
        if (Files.isDirectory(tree)) {
          try (Stream<Path> files = Files.walk(tree)) {
            for (Path file : files.filter(f -> f.toString().endsWith(".java")).sorted().toList()) {
              sources.add(new Source(root.relativize(file).toString(), Files.readString(file)));
            }
          }
        }
      }
    }
    assertThat(sources).hasSizeGreaterThan(500);
  }

  private static List<String> matching(Pattern pattern) {
    List<String> found = new ArrayList<>();
    for (Source source : sources) {
      Matcher matcher = pattern.matcher(source.text);
      while (matcher.find()) {
        long line = source.text.substring(0, matcher.start()).lines().count();
        found.add(source.path + ":" + Math.max(1, line) + ": " + matcher.group());
      }
    }
    return found;
  }

  @Test
  void noFileHasTabs() {
    assertThat(matching(Pattern.compile("\t"))).isEmpty();
  }

  @Test
  void noTestSleeps() {
    assertThat(matching(SLEEP))
        .filteredOn(found -> found.contains("/src/test/"))
        .filteredOn(found -> ALLOWED_TO_SLEEP.stream().noneMatch(found::startsWith))
        .as("sleeps in tests: await the event")
        .isEmpty();
  }

  @Test
  void everyAwaitSetsItsLimit() {
    Pattern unlimited = Pattern.compile("await\\(\\)(?![^;]*atMost)\\s*\\.");
    assertThat(sources)
        .filteredOn(source ->
            source.text.contains("\nimport org.awaitility.Awaitility;")
                || source.text.contains("\nimport static org.awaitility."))
        .filteredOn(source -> !source.text.contains("ConditionFactory await()"))
        .filteredOn(source -> unlimited.matcher(source.text).find())
        .extracting(Source::path)
        .as("Awaitility's default of 10 s is too short on a loaded machine: add atMost")
        .isEmpty();
  }

  @Test
  void allTestsTakeTheSameSeedProperties() {
    assertThat(matching(Pattern.compile("\"(?!polarj\\.seed)[\\w.]+\\.seeds?\"")))
        .as("use polarj.seed for the first seed, and polarj.seeds for their number")
        .isEmpty();
  }

  @Test
  void noUnfinishedWorkMarkers() {
    assertThat(matching(UNFINISHED_MARKER)).isEmpty();
  }

  @Test
  void noExceptionIsSwallowed() {
    assertThat(matching(EMPTY_CATCH)).as("empty catch blocks").isEmpty();
  }

  @Test
  void everyModuleHasAReadme() {
    assertThat(modules)
        .isNotEmpty()
        .allSatisfy(module -> assertThat(module.resolve("README.md")).exists());
  }

  @Test
  void everyPackageHasPackageInfo() {
    Set<String> packages = new TreeSet<>();
    Set<String> described = new TreeSet<>();
    for (Source source : sources) {
      if (source.path.contains("/src/main/")) {
        String folder = source.path.substring(0, source.path.lastIndexOf('/'));
        packages.add(folder);
        if (source.path.endsWith("/package-info.java")) {
          described.add(folder);
        }
      }
    }
    packages.removeAll(described);
    assertThat(packages).as("packages without package-info.java").isEmpty();
  }

  @Test
  void thereIsNoSecondPropertyTestLibrary() throws IOException {
    for (Path module : modules) {
      assertThat(Files.readString(module.resolve("pom.xml"))).doesNotContain("jq" + "wik");
    }
    assertThat(matching(Pattern.compile("net\\.jq" + "wik"))).isEmpty();
  }
}
