package io.polarj.server.cluster;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RoleProcessTest {
  @TempDir Path directory;

  @Test
  void roleIsRestartedEvenIfItsLogCannotBeWritten() {
    Path starts = directory.resolve("starts");
    List<String> command = List.of("sh", "-c", "echo >> \"$0\"; echo ready x", starts.toString());
    try (RoleProcess role =
        new RoleProcess(
            "role", () -> RoleProcess.spawn(command), directory.resolve("gone/log"), null)) {
      assertThat(role.awaitReady()).isEqualTo("x");
      Awaitility.await().atMost(1, MINUTES).until(() -> Files.size(starts) > 1);
    }
  }
}
