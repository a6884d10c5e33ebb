package io.polarj.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
final class InstanceDirectoryTest {
  @Test
  void aDeletionThatHasOnlyRenamedTheDirectoryIsFinished(@TempDir Path pool) throws IOException {
    Path instances = pool.resolve("instances");
    Files.createDirectories(instances.resolve(".deleted/log"));
    Files.createDirectories(instances.resolve("shop"));

    new InstanceDirectory(pool, "copy").finishDeletion();

    assertThat(instances.toFile().list()).containsExactly("shop");
  }
}
