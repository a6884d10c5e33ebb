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

  @Test
  void aPidFromAnotherContainerIsNotTakenForTheHolder(@TempDir Path volume) throws Exception {
    Process unrelated = new ProcessBuilder("cat").start();
    try (DataDirectory _ = DataDirectory.open(volume)) {
      assertThat(DataDirectory.holder(volume)).contains(ProcessHandle.current());
      Files.writeString(volume.resolve(DataDirectory.PID_FILE), unrelated.pid() + "\n");
      assertThat(DataDirectory.holder(volume)).isEmpty();
    } finally {
      unrelated.destroy();
    }
  }
}
