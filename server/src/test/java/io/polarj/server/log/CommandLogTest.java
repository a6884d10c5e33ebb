package io.polarj.server.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import io.polarj.platform.progress.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CommandLogTest {
  @TempDir Path data;

  /** Returns the terminal's lines. */
  private static List<String> logEachKind(Path directory) {
    List<String> terminal = new ArrayList<>();
    LoggerContext logging = new LoggerContext();
    logging.setMDCAdapter(new LogbackMDCAdapter());
    logging
        .getLogger(Logger.ROOT_LOGGER_NAME)
        .addAppender(new CommandLog(logging, directory, "up", terminal::add));
    Logger raft = logging.getLogger("io.polarj.storage.chunkserver.Group");
    raft.info("elected");
    raft.warn("slow peer");
    raft.error("disk failed", new IOException("EIO"));
    logging.getLogger("io.polarj.server.cluster.ClusterStart").warn("run chmod");
    logging.getLogger(Progress.class).info("5 s left");
    return terminal;
  }

  @Test
  void theFileHasEverythingAndTheTerminalNoInternalLines() throws IOException {
    Path log = data.resolve("log/up.log");
    assertThat(logEachKind(data))
        .containsExactly(
            "error: disk failed: EIO (see " + log + ")", "warning: run chmod", "  5 s left");
    assertThat(log).content().contains("elected", "slow peer", "\tat ", "run chmod");
    assertThat(Files.readAllLines(log).stream().flatMap(line -> LogSetup.progressIn(line).stream()))
        .containsExactly("5 s left");
  }

  @Test
  void withoutAFileTheTerminalGetsAllWarnings() throws IOException {
    Path missing = data.resolve("missing");
    assertThat(logEachKind(missing).toString())
        .contains("slow peer", "\tat ")
        .doesNotContain("elected");
    assertThat(missing).doesNotExist();
    Files.createFile(data.resolve("log"));
    assertThat(logEachKind(data).toString())
        .containsOnlyOnce("cannot write the log")
        .contains("slow peer");
  }
}
