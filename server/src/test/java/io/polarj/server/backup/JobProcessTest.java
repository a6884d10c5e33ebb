package io.polarj.server.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.polarj.backup.schedule.JobResult;
import io.polarj.platform.clock.SystemClock;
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
  void theResultComesFromTheReportAndNotFromTheOutput(@TempDir Path directory) throws IOException {
    Path saved = Files.createFile(directory.resolve("report"));
    new FailureReport(saved).write("damaged (5%)\n  a");
    String report = "cat '" + saved + "' >\"$" + FailureReport.VARIABLE + "\"; ";
    assertThat(shell(report + "echo 'polarj: other' >&2; exit 1").result())
        .succeedsWithin(LIMIT)
        .isEqualTo(new JobResult.Failed("damaged (5%); a"));
    assertThat(shell("echo 'polarj: other' >&2").result())
        .succeedsWithin(LIMIT)
        .isEqualTo(JobResult.SUCCEEDED);
    assertThat(shell("echo 'out of memory' >&2; exit 3").result())
        .succeedsWithin(LIMIT)
        .isEqualTo(new JobResult.Failed("the command exited with code 3 after: out of memory"));
  }

  @Test
  void aFailedCommandReportsItsError(@TempDir Path directory) throws IOException {
    List<String> command =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "--enable-native-access=ALL-UNNAMED",
            "-cp",
            System.getProperty("java.class.path"),
            "io.polarj.server.PolarJ",
            "backup",
            "verify",
            "--data=" + directory);
    assertThat(new JobProcess(command, SystemClock.INSTANCE).result())
        .succeedsWithin(LIMIT)
        .isEqualTo(
            new JobResult.Failed(
                "name the backup target with --to or --from, or give --data a cluster that sets"
                    + " backup.target or backup.archive"));
  }

  @Test
  void aCommandThatIgnoresTheStopIsKilled(@TempDir Path directory) throws IOException {
    Path ready = directory.resolve("ready");
    JobProcess job = shell("trap '' TERM; : >'" + ready + "'; read line");
    await().atMost(LIMIT).until(() -> Files.exists(ready));
    assertThat(job.stop()).succeedsWithin(LIMIT);
    assertThat(job.result()).succeedsWithin(LIMIT).asString().contains("code 137");
  }

  @Test
  void aSilentCommandFails() throws IOException {
    JobProcess job = shell("read line");
    job.stopIfSilentFor(Duration.ofHours(1));
    assertThat(job.result()).isNotDone();
    job.stopIfSilentFor(Duration.ZERO);
    assertThat(job.result().join()).asString().contains("without progress");
  }

  @Test
  void theOomKillerPrefersTheCommand() throws IOException {
    JobProcess job = shell("until grep -qx 1000 /proc/$$/oom_score_adj; do :; done");
    try {
      assertThat(job.result()).succeedsWithin(LIMIT).isEqualTo(JobResult.SUCCEEDED);
    } finally {
      job.stop().join();
    }
  }

  private static JobProcess shell(String script) throws IOException {
    return new JobProcess(List.of("sh", "-c", script), SystemClock.INSTANCE);
  }
}
