package io.polarj.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.net.Address;
import io.polarj.server.node.NodeRow;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class ScheduleProblemsTest {
  @Test
  void aMissingBackupAndAFailedVerificationAreReported() throws IOException {
    Map<String, String> details =
        Map.of(
            "backup_age_seconds",
            "none",
            "backup_overdue",
            "true",
            "backup_verify_error",
            "damaged");
    assertThat(metrics("primary", details))
        .contains(
            "backup_age_seconds{node=\"a\"} +Inf",
            "backup_overdue{node=\"a\"} 1",
            "backup_verify_failed{node=\"a\"} 1",
            "backup_schedule_failing{node=\"a\"} 0");
    assertThat(Problems.ofSchedule(details))
        .extracting(Problems.Problem::detail)
        .containsExactly("damaged");
    assertThat(metrics("down", details)).as("a former primary").doesNotContain("backup_overdue");
  }

  private static String metrics(String role, Map<String, String> details) throws IOException {
    NodeRow row =
        new NodeRow("a", role, new Address("127.0.0.1", 1), 1L, "running", 0, 0, 0, details);
    return DatabaseMetrics.render(
        List.of(new DatabaseProbe.Node(row, Optional.empty(), Optional.empty())), false);
  }
}
