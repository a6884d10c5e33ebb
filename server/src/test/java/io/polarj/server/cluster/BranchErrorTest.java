package io.polarj.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
final class BranchErrorTest {
  @Test
  void onlyTheErrorOfTheLatestStartIsReported(@TempDir Path directory) throws IOException {
    String earlier = "polarj: the port is in use\n";
    Path log = Files.writeString(directory.resolve("log"), earlier + "starting\n");
    assertThat(BranchProcesses.lastError(log, earlier.length())).isEmpty();
    Files.writeString(log, earlier + "starting\npolarj: the disks are full\nstopped\n");
    assertThat(BranchProcesses.lastError(log, earlier.length())).contains("the disks are full");
  }
}
