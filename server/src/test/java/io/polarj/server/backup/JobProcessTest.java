package io.polarj.server.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class JobProcessTest {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  @Test
  void theErrorIsTheMessageWithItsFindings() throws IOException {
    assertThat(shell("echo step; echo 'polarj: damaged' >&2; echo '  a'; exit 1").error())
        .succeedsWithin(LIMIT)
        .isEqualTo("damaged; a");
    assertThat(shell("exit 3").error()).succeedsWithin(LIMIT).asString().contains("code 3");
  }

  @Test
  void aCommandThatIgnoresTheStopIsKilled(@TempDir Path directory) throws IOException {
    Path ready = directory.resolve("ready");
    JobProcess job = shell("trap '' TERM; : >'" + ready + "'; read line");
    await().atMost(LIMIT).until(() -> Files.exists(ready));
    assertThat(job.stop()).succeedsWithin(LIMIT);
    assertThat(job.error()).succeedsWithin(LIMIT).asString().contains("code 137");
  }

  @Test
  void aSilentCommandFails() throws IOException {
    JobProcess job = shell("read line");
    job.stopIfSilentFor(Duration.ofHours(1));
    assertThat(job.error()).isNotDone();
    job.stopIfSilentFor(Duration.ZERO);
    assertThat(job.error().join()).contains("without progress");
  }

  @Test
  void theOomKillerPrefersTheCommand() throws IOException {
    JobProcess job = shell("until grep -qx 1000 /proc/$$/oom_score_adj; do :; done");
    try {
      assertThat(job.error()).succeedsWithin(LIMIT).isEqualTo("");
    } finally {
      job.stop().join();
    }
  }

  private static JobProcess shell(String script) throws IOException {
    return new JobProcess(List.of("sh", "-c", script));
  }
}
