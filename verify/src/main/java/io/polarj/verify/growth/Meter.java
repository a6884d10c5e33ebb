package io.polarj.verify.growth;

import com.sun.management.ThreadMXBean;
import io.polarj.testbed.support.Waits;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Takes the {@link Count}s of an operation. The cluster, its clients and commands share this JVM.
 */
@NullMarked
final class Meter {
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  private static final Duration QUIET_WINDOW = Duration.ofSeconds(2);
  private static final long QUIET_BYTES = 512 << 10;

  private Meter() {}

  /** Waits until the flushes and the statistics of earlier changes are written, within a limit. */
  static void awaitQuiet() throws IOException {
    for (long i = 0; i < Waits.LIMIT.dividedBy(QUIET_WINDOW); i++) {
      long before = diskBytes();
      Waits.pause(QUIET_WINDOW);
      if (diskBytes() - before < QUIET_BYTES) {
        return;
      }
    }
  }

  static Map<Count, Long> measure(Specimen specimen, Specimen.Step operation)
      throws IOException, SQLException {
    Map<Long, Long> pages = specimen.pageAccesses();
    long bytes = diskBytes();
    Map<Long, Long> cpu = cpuByThread();
    long objects = THREADS.getTotalThreadAllocatedBytes();

    operation.run(specimen);

    Map<Count, Long> counts = new EnumMap<>(Count.class);
    counts.put(Count.OBJECTS, THREADS.getTotalThreadAllocatedBytes() - objects);
    counts.put(Count.CPU, increase(cpu, cpuByThread()));
    counts.put(Count.BYTES, diskBytes() - bytes);
    counts.put(Count.PAGES, increase(pages, specimen.pageAccesses()));
    return counts;
  }

  /** A counter that is new has begun at zero. One that has ended is not counted. */
  private static long increase(Map<Long, Long> before, Map<Long, Long> after) {
    return after.entrySet().stream()
        .mapToLong(now -> now.getValue() - before.getOrDefault(now.getKey(), 0L))
        .sum();
  }

  private static Map<Long, Long> cpuByThread() {
    long[] ids = THREADS.getAllThreadIds();
    long[] nanos = THREADS.getThreadCpuTime(ids);
    Map<Long, Long> result = new HashMap<>();
    for (int i = 0; i < ids.length; i++) {
      if (nanos[i] >= 0) {
        result.put(ids[i], nanos[i]);
      }
    }
    return result;
  }

  private static long diskBytes() throws IOException {
    return Files.readAllLines(Path.of("/proc/self/io")).stream()
        .filter(line -> line.startsWith("read_bytes") || line.startsWith("write_bytes"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
        .sum();
  }
}
