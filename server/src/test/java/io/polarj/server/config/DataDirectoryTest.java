package io.polarj.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DataDirectoryTest {
  @TempDir Path data;

  @Test
  void openReplacesAStalePid() throws IOException {
    Files.writeString(data.resolve(DataDirectory.PID_FILE), "1\n");
    try (DataDirectory _ = DataDirectory.open(data)) {
      assertThat(DataDirectory.readPid(data)).isEqualTo(ProcessHandle.current().pid());
    }
    assertThat(DataDirectory.readPid(data)).isNull();
  }
}
