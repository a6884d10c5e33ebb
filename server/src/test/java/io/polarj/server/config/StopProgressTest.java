package io.polarj.server.config;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StopProgressTest {
  @TempDir Path logs;
  private final List<String> lines = new CopyOnWriteArrayList<>();

  private String reported() {
    return lines.isEmpty() ? "" : lines.getLast();
  }

  /** With a stall limit of zero, any poll without a new line ends the wait. */
  @Test
  void theWaitLastsAsLongAsTheLineChanges() throws Exception {
    Path file = logs.resolve("stop.progress");
    try (StopProgress _ = StopProgress.report(logs, () -> lines.size() + " done")) {
      StopProgress.Exit afterTwoLines =
          _ -> {
            if (lines.size() < 2) {
              await()
                  .atMost(1, MINUTES)
                  .until(() -> Files.exists(file) && !Files.readString(file).equals(reported()));
            }
            return lines.size() == 2;
          };
      assertThat(StopProgress.await(logs, afterTwoLines, Duration.ZERO, lines::add)).isTrue();
    }
    assertThat(lines).containsExactly("0 done", "1 done");
    assertThat(file).doesNotExist();
  }

  @Test
  void aLineThatStaysTheSameIsNoProgress() throws Exception {
    Files.writeString(logs.resolve("stop.progress"), "from an earlier shutdown");
    assertThat(StopProgress.await(logs, _ -> false, Duration.ZERO, lines::add)).isFalse();
    assertThat(lines).isEmpty();
  }
}
