package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.polarj.backup.repository.Repository;
import io.polarj.platform.disk.PrivateFiles;
import io.polarj.server.admin.CtlClient;
import io.polarj.server.config.Settings;
import io.polarj.server.embedded.EmbeddedPolarJ;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A schedule on an embedded cluster, with real child processes and an encrypted target. */
@NullMarked
@Tag("heavy")
class ScheduledBackupTest {
  private static final Duration LIMIT = Duration.ofMinutes(4);

  @Test
  void theScheduleFollowsThePrimaryButNotARestoredCopy(@TempDir Path root) throws Exception {
    Path key = root.resolve("key");
    PrivateFiles.write(key, Repository.hash(new byte[1]));
    String settings =
        Tool.SMALL
            + "backup.key.file = "
            + key
            + "\nloop.idle = block\nbackup.schedule = daily\nbackup.keep = 1\nbackup.archive = "
            + root.resolve("target");
    Path data = configure(root.resolve("data"), settings);
    try (EmbeddedPolarJ _ = EmbeddedPolarJ.start(data, 1);
        CtlClient admin = CtlClient.local(data)) {
      awaitStatus(data, "backup (running|verify age)");
      tool(data, "switchover").done();
      awaitStatus(data, "replica-1 .*role primary.*backup age seconds \\d+.*backup verify age");
      assertThat(tool(data, "status").out()).doesNotContain("backup error", "overdue");
      assertThat(tool(data, "ctl", "snapshot", "list", "db").out()).doesNotContain("backup");
      await()
          .atMost(LIMIT)
          .untilAsserted(() ->
              assertThat(admin.text("/metrics"))
                  .contains("polarj_db_backup_overdue{node=\"replica-1\"} 0")
                  .contains(AlertRules.SCHEDULE));
    }

    Path copy = configure(root.resolve("copy"), settings);
    tool(copy, "restore", "--direct").done();
    try (EmbeddedPolarJ _ = EmbeddedPolarJ.start(copy)) {
      awaitStatus(copy, "backup error the target belongs to .*--take-over");
      assertThat(backups(root)).hasSize(1);
      tool(copy, "backup", "create", "--take-over").done();
      await()
          .atMost(LIMIT)
          .untilAsserted(
              () -> assertThat(tool(copy, "status").done().out()).doesNotContain("backup error"));
    }
  }

  private static String[] backups(Path root) {
    return Objects.requireNonNull(root.resolve("target/backups").toFile().list());
  }

  private static void awaitStatus(Path data, String pattern) {
    await()
        .atMost(LIMIT)
        .pollInterval(Duration.ofMillis(500))
        .untilAsserted(() -> assertThat(tool(data, "status").out()).containsPattern(pattern));
  }

  private static Path configure(Path data, String settings) throws IOException {
    Files.writeString(Files.createDirectory(data).resolve(Settings.FILE), settings);
    return data;
  }

  private static Tool tool(Path data, String... line) {
    return Tool.run(line, "--data", data.toString());
  }
}
