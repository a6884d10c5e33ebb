package io.polarj.server.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The program's logging configuration. */
final class LogSetupTest {
  @Test
  void logbackFindsIt() {
    assertThat(ServiceLoader.load(Configurator.class)).hasAtLeastOneElementOfType(LogSetup.class);
  }

  @Test
  void linesAtOrAboveTheLevelGoToStandardError() {
    assertThat(logged("INFO"))
        .matches(
            "(?s)\\d{4}-\\d\\d-\\d\\dT[\\d:.]{12}\\S+ INFO  \\[.*] io\\.polarj\\.Some - said\\R.*loud\\R");
    assertThat(logged(null)).doesNotContain("said").contains("WARN").contains("loud");
    assertThat(logged("no level")).doesNotContain("said").contains("loud");
  }

  @Test
  void electionsAndRebuildsAreLoggedUnlessALevelIsGiven() throws ClassNotFoundException {
    for (String name :
        List.of(
            "polarctrl.topology.Election",
            "polarctrl.state.repair.Mover",
            "storage.chunkserver.Group",
            "storage.chunkserver.LeadershipTransfers",
            "replication.failover.NodeAgent")) {
      Class<?> source = Class.forName("io.polarj." + name);
      LoggerContext logging = new LoggerContext();
      LogSetup.setUp(logging, null);
      assertThat(logging.getLogger(source).isInfoEnabled()).isTrue();
      LoggerContext quiet = new LoggerContext();
      LogSetup.setUp(quiet, "WARN");
      assertThat(quiet.getLogger(source).isInfoEnabled()).isFalse();
    }
  }

  @Test
  void aLogKeepsItsNewestFiveFiles(@TempDir Path directory) {
    RoleLog log = new RoleLog(directory.resolve("role.log"), 4);
    for (char line = 'a'; line <= 'm'; line++) {
      log.append(String.valueOf(line));
    }
    assertThat(directory.toFile().list()).hasSize(5);
    assertThat(directory.resolve("role.log")).hasContent("m");
    assertThat(directory.resolve("role.log.4")).hasContent("e\nf");
  }

  @Test
  void verboseLibrariesHaveAHigherThreshold() {
    LoggerContext logging = new LoggerContext();
    LogSetup.setUp(logging, "DEBUG");
    assertThat(logging.getLogger("org.apache.calcite.x").getEffectiveLevel())
        .isEqualTo(Level.ERROR);
    assertThat(logging.getLogger("io.netty.x").getEffectiveLevel()).isEqualTo(Level.WARN);
  }

  private static String logged(String level) {
    PrintStream before = System.err;
    ByteArrayOutputStream lines = new ByteArrayOutputStream();
    System.setErr(new PrintStream(lines, true, StandardCharsets.UTF_8));
    try {
      LoggerContext logging = new LoggerContext();
      logging.setMDCAdapter(new LogbackMDCAdapter());
      LogSetup.setUp(logging, level);
      logging.getLogger("io.polarj.Some").info("said");
      logging.getLogger("io.polarj.Some").warn("loud");
      logging.stop();
    } finally {
      System.setErr(before);
    }
    return lines.toString(StandardCharsets.UTF_8);
  }
}
