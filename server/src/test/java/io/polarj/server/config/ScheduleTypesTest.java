package io.polarj.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.backup.schedule.Policy;
import io.polarj.backup.schedule.Schedule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class ScheduleTypesTest {
  private static final String TARGET = "backup.archive = /backups\r\n";

  private final Path data;

  ScheduleTypesTest(@TempDir Path data) {
    this.data = data;
  }

  /** 1 January 2030 is a Tuesday. Berlin changes its clocks on 31 March and 27 October. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          6h                               | 01-01T02:00 | 01-01T08:00
          Every 1.5 Hours ; often          | 01-01T02:00 | 01-01T03:30
          @daily                           | 01-01T02:00 | 01-02T02:00
          weekly                           | 01-01T02:00 | 01-08T02:00
          02:00                            | 01-01T01:59 | 01-01T02:00
          "2:00" # at night                | 01-01T02:00 | 01-02T02:00
          daily at 14:00:00, 02:00 utc     | 01-01T02:00 | 01-01T14:00
          Tuesday 02:00                    | 01-01T02:00 | 01-08T02:00
          Sat-Mon,THU 02:00                | 01-05T02:00 | 01-06T02:00
          Mon-Fri 02:00 +05:30             | 01-03T20:30 | 01-06T20:30
          02:30 Europe/Berlin              | 03-30T01:30 | 03-31T01:30
          02:30 europe/berlin              | 10-27T00:31 | 10-28T01:30
          """)
  void theNextBackupFollowsTheLastOne(String text, String last, String next) throws IOException {
    Schedule schedule =
        read(TARGET + "backup.schedule = " + text).get(BackupKeys.BACKUP_SCHEDULE).orElseThrow();
    assertThat(schedule.after(Instant.parse("2030-" + last + ":00Z")))
        .isEqualTo("2030-" + next + ":00Z");
  }

  @ParameterizedTest
  @CsvSource({"7,7,false", "1 backup,1,false", "14 Days,14,true", "48h,2,true", "4w,28,true"})
  void retentionCountsBackupsOrDays(String text, int number, boolean inDays) throws IOException {
    assertThat(read("backup.keep = " + text).get(BackupKeys.BACKUP_KEEP))
        .contains(new Policy.Keep(number, inDays));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "schedule = 2",
        "schedule = on",
        "schedule = 0s",
        "schedule = 0 2 * * *",
        "schedule = 25:00",
        "schedule = 2:00 pm",
        "schedule = Mon 02:00, Tue 03:00",
        "schedule = 02:00 Mars/Olympus",
        "keep = 6m",
        "keep = 36h",
        "keep = 0d",
        "keep = -1",
        "keep = daily",
        "keep = 1,000",
        "verify.period = 7"
      })
  void ambiguousValuesAreRefusedWithExamples(String line) {
    assertThatThrownBy(() -> read(TARGET + "backup." + line))
        .hasMessageContainingAll("line 2", "such as");
  }

  @Test
  void aSettingThatCannotWorkIsReported() throws IOException {
    assertThatThrownBy(() -> read("backup.schedule = 1h")).hasMessageContaining("backup.archive");
    assertThatThrownBy(() -> read(TARGET + "backup.schedule = 1h\nctrl.http.host = off"))
        .hasMessageContaining("admin API");
    assertThat(read("backup.keep = 3").warnings()).singleElement().asString().contains("no effect");
    assertThat(read("backup.schedule = 1h\nbackup.target = /b").warnings())
        .singleElement()
        .asString()
        .contains("set backup.archive to /b");
    assertThat(read(TARGET + "backup.schedule = 1h\nbackup.keep = 3").warnings()).isEmpty();
  }

  @Test
  void anArchiveOutsideTheScheduleIsReported() throws IOException {
    String schedule = TARGET + "backup.schedule = 1h\nbackup.target = ";
    assertThat(read(schedule + "/b").warnings())
        .singleElement()
        .asString()
        .contains("/backups is never pruned");
    assertThat(read(schedule + "/backups/").warnings()).isEmpty();
  }

  private Settings read(String text) throws IOException {
    Files.writeString(data.resolve(Settings.FILE), text);
    return Settings.read(data);
  }
}
