package io.polarj.testbed.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
final class ProcessorUseTest {
  private static final long MILLIS_PER_TICK = 10;

  /** Otherwise no deadline would be extended on a busy machine. */
  @Test
  void anotherProgramsTimeIsNotCountedAsOwn() throws IOException, InterruptedException {
    Process shell =
        new ProcessBuilder("sh", "-c", "(while :; do :; done) >/dev/null 2>&1 & echo $!").start();
    ProcessHandle orphan =
        ProcessHandle.of(Long.parseLong(shell.inputReader().readLine())).orElseThrow();
    try {
      shell.waitFor();
      long ownBefore = ProcessorUse.now().own() * MILLIS_PER_TICK - millis(ProcessHandle.current());
      long start = millis(orphan);
      Waits.until(() -> "no CPU time", Duration.ofMillis(100), () -> millis(orphan) > start + 600);
      long ownAfter = ProcessorUse.now().own() * MILLIS_PER_TICK - millis(ProcessHandle.current());
      assertThat(ownAfter - ownBefore).isLessThan(300);
    } finally {
      orphan.destroyForcibly();
    }
  }

  private static long millis(ProcessHandle process) {
    return process.info().totalCpuDuration().orElseThrow().toMillis();
  }
}
