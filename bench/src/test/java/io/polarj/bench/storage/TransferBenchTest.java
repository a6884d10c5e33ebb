package io.polarj.bench.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
@Tag("slow")
final class TransferBenchTest {
  @Test
  void everyLoadHasALineThatTheScriptCanRead(@TempDir Path directory) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    TransferBench.measure(
        "host",
        FileTarget.directory(directory, false),
        Duration.ofMillis(5),
        Duration.ZERO,
        new PrintStream(out, true, UTF_8));
    assertThat(out.toString(UTF_8).lines())
        .hasSize(48)
        .allMatch(line -> line.matches("host (random|sequential) (read|write)( [0-9.]+){5}"));
  }
}
