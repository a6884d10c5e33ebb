package io.polarj.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.server.config.DataDirectory;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DetachedTest {
  @TempDir Path data;

  @Test
  void secondStartDoesNotTouchTheRunningClustersLog() throws IOException {
    Path output = Files.createDirectories(data.resolve("log")).resolve("up.out");
    Files.writeString(output, "ready; and more\n");
    try (DataDirectory _ = DataDirectory.open(data)) {
      assertThatThrownBy(() -> Detached.start(new ClusterStart(data, 0, 3406, false)))
          .isInstanceOf(StartException.class)
          .hasMessageContaining("is in use by another polarj");
    }
    assertThat(output).hasContent("ready; and more");
  }
}
