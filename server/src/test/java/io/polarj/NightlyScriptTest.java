package io.polarj;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code .ci/nightly} in a small Git repository, with a script in place of Maven. */
@NullMarked
@Tag("system")
final class NightlyScriptTest {
  /** The file {@code target/CLASS} holds the commands that a class runs. */
  private static final String MAVEN =
      """
      #!/bin/bash
      [[ $* =~ -Dtest=([A-Za-z]+)([^ ]*) ]] || exit 0
      class=${BASH_REMATCH[1]}
      echo "$class${BASH_REMATCH[2]}" >>target/started
      report='<testcase name="a"/>'
      [ ! -f target/$class ] || . target/$class
      mkdir -p m/target/surefire-reports
      echo "$report" >m/target/surefire-reports/TEST-p.$class.xml
      """;

  @TempDir Path root;

  @BeforeEach
  void createRepository() throws Exception {
    write(".ci/nightly", Files.readString(Repository.root().resolve(".ci/nightly")));
    write(".ci/nightly-times", "# Times\n");
    write(".ci/install", "PATH=$PWD/bin:$PATH");
    assertThat(write("bin/mvn", MAVEN).toFile().setExecutable(true)).isTrue();
    write(".gitignore", "target");
    addClass("ATest");
    addClass("BTest");
    write(
        "m/src/test/java/CTest.java",
        "class CTest {\n  @Tag(\"nightly\")\n  void c() {}\n  void d() {}\n}");
    finish(start("git init"), 0);
  }

  @Test
  void anInterruptedShardEndsItsProcessesAndResumes() throws Exception {
    Path hang = write("target/BTest", "tail -f /dev/null & touch target/hangs; wait");
    Process first = start("bash .ci/nightly 1");
    List<ProcessHandle> children;
    try {
      await().atMost(2, MINUTES).until(() -> Files.exists(root.resolve("target/hangs")));
      children = first.descendants().toList();
      assertThat(nightly("1", 2)).contains("still runs");
    } finally {
      first.toHandle().destroy();
    }
    finish(first, 130);
    // A process that has ended has no command, even before it is reaped.
    await()
        .atMost(2, MINUTES)
        .until(() -> children.stream().allMatch(child -> child.info().command().isEmpty()));
    Files.delete(hang);
    assertThat(nightly("1", 0)).contains("3 passed and 0 failed");
    assertThat(started()).containsExactly("ATest", "BTest", "BTest", "CTest#c");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"exit 1", "exit 0", "report+='<skipped message=\"x is not installed\"/>'"})
  void aFailureStaysUntilItsTestIsNamed(String commands) throws Exception {
    write("m/target/surefire-reports/TEST-p.BTest.xml", "<testcase name=\"earlier\"/>");
    Path fault = write("target/BTest", commands);
    assertThat(nightly("1", 1)).contains("m/BTest failed", "m/CTest#c passed");
    Files.delete(fault);
    assertThat(nightly("1", 1)).contains("2 passed and 1 failed");
    nightly("BTest", 0);
    assertThat(nightly("--report", 0)).contains("3 passed and 0 failed", "1 pending");
    assertThat(started()).containsExactly("ATest", "BTest", "CTest#c", "BTest");
  }

  @Test
  void aResultCountsOnlyForTheSourcesThatItTested() throws Exception {
    nightly("CTest", 0);
    addClass("DTest");
    nightly("1", 0);
    assertThat(started()).containsExactly("CTest#c", "ATest", "BTest", "CTest#c", "DTest");
  }

  @Test
  void recordedTimesSizeTheShards() throws Exception {
    Path times = write(".ci/nightly-times", "# Times\nm/ATest 250\nm/BTest 350\nm/GoneTest 1\n");
    assertThat(nightly("--list", 0).lines())
        .containsExactly("1 m/ATest", "2 m/BTest", "3 m/CTest#c", "4 verify/RollingUpgradeTest");
    nightly("CTest#c", 0);
    nightly("--save-times", 0);
    assertThat(times).content().matches("# Times\nm/ATest 250\nm/BTest 350\nm/CTest#c \\d+\n");
  }

  @Test
  void theSourcesSelectOneOfTheShardsThatAreKnownToBeShort() throws Exception {
    assertThat(nightly("--any", 2)).contains("no shard has recorded times");
    addClass("DTest");
    write(".ci/nightly-times", "m/ATest 250\nm/BTest 350\nm/DTest 250\n");
    for (int version = 0; version < 8; version++) {
      write("version", "" + version);
      assertThat(nightly("--any", 0)).contains("1 passed and 0 failed");
    }
    assertThat(started()).containsOnly("ATest", "DTest");
  }

  @Test
  void anUnknownSelectionIsRefused() throws Exception {
    for (String arguments : List.of("0", "3", "1 2", "Test", "ATest CTest#d", "--all")) {
      assertThat(nightly(arguments, 2)).containsAnyOf("no shard", "not a long test", "usage");
    }
  }

  private void addClass(String name) throws IOException {
    write("m/src/test/java/" + name + ".java", "@Tag(\"nightly\")\nclass " + name + " {}\n");
  }

  private Path write(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    return Files.writeString(root.resolve(file), text);
  }

  private List<String> started() throws IOException {
    return Files.readAllLines(root.resolve("target/started"));
  }

  private String nightly(String arguments, int code) throws Exception {
    return finish(start("bash .ci/nightly " + arguments), code);
  }

  private Process start(String command) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command.split(" ", -1));
    // In a Git hook, these variables name the real repository.
    builder.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
    return builder.directory(root.toFile()).redirectErrorStream(true).start();
  }

  private static String finish(Process process, int code) throws Exception {
    String output = process.inputReader().readAllAsString();
    assertThat(process.waitFor()).as(output).isEqualTo(code);
    return output;
  }
}
