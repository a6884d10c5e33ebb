package io.polarj.verify.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The exerciser passes on the local file system, and detects a single corrupt byte. */
final class FileExerciserTest {
  @TempDir private Path directory;

  @Test
  void localFilesMatchTheModel() throws IOException {
    try (FileExerciser file = new FileExerciser(directory, "f", 5, 300_000, true)) {
      for (int i = 0; i < 2000; i++) {
        file.step();
      }
      file.verify();
    }
  }

  @Test
  void detectsOneCorruptByte() throws IOException {
    try (FileExerciser file = new FileExerciser(directory, "f", 6, 300_000, true)) {
      while (file.model().size() < 1000) {
        file.step();
      }
      Path path;
      try (Stream<Path> files = Files.list(directory)) {
        path = files.findAny().orElseThrow();
      }
      byte[] bytes = Files.readAllBytes(path);
      bytes[999] ^= 1;
      Files.write(path, bytes);
      assertThatThrownBy(file::verify)
          .isInstanceOf(FileExerciser.ContentMismatch.class)
          .hasMessageContaining("byte 999");
      assertThat(file.model().history()).isNotEmpty();
    }
  }
}
