package io.polarj.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PromotionRehearsalTest {
  @Test
  void rehearsalReplacesLeftoversAndLeavesNoFiles(@TempDir Path data) throws IOException {
    Path scratch = Files.createDirectory(data.resolve("scratch"));
    Files.writeString(scratch.resolve("checkpoint"), "left by a killed process");
    PromotionRehearsal.run(scratch);
    assertThat(data).isEmptyDirectory();
  }
}
