package io.polarj.platform.linux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

final class TimeSliceTest {
  private static final Path SCHED = Path.of("/proc/thread-self/sched");

  @Test
  void shortSliceAppliesToTheCallingThreadOnly() throws Exception {
    assumeTrue(Files.exists(SCHED) && kernelHasCustomSlices());
    long usual = sliceNanos();
    long ofChild =
        onNewThread(() -> {
          assertThat(TimeSlice.shorten()).isTrue();
          assertThat(sliceNanos()).isEqualTo(100_000).isLessThan(usual);
          return onNewThread(TimeSliceTest::sliceNanos);
        });
    assertThat(ofChild).isEqualTo(usual);
  }

  private static boolean kernelHasCustomSlices() {
    String[] version = System.getProperty("os.version").split("\\D", -1);
    return Integer.parseInt(version[0]) * 100 + Integer.parseInt(version[1]) >= 612;
  }

  private static long sliceNanos() throws IOException {
    return Files.readAllLines(SCHED).stream()
        .filter(line -> line.startsWith("se.slice"))
        .mapToLong(line -> Long.parseLong(line.substring(line.indexOf(':') + 1).strip()))
        .findFirst()
        .orElseThrow();
  }

  private static <T> T onNewThread(Callable<T> work) throws Exception {
    FutureTask<T> task = new FutureTask<>(work);
    Thread.ofPlatform().start(task);
    return task.get();
  }
}
