package io.polarj.server.config;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** A cgroup's memory limit, and the default buffer pools and heaps that fit it. */
@NullMarked
public record MemoryLimit(long bytes) {
  /** The image sets this variable. */
  static final boolean REQUESTED = "1".equals(System.getenv("POLARJ_AUTO_SIZE"));

  /** Present if sizing is requested and the process has a limit. */
  public static final Optional<MemoryLimit> CURRENT = REQUESTED ? ofCgroup() : Optional.empty();

  /** The heap of {@code bin/heap-options} and the JVM's own memory, unless the limit is small. */
  private static final long JVM_BYTES = 4L << 30;

  private static Optional<MemoryLimit> ofCgroup() {
    long usable =
        ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getTotalMemorySize();
    try {
      String hostKib =
          Files.readAllLines(Path.of("/proc/meminfo")).getFirst().replaceAll("\\D", "");
      return usable >> 10 < Long.parseLong(hostKib)
          ? Optional.of(new MemoryLimit(usable))
          : Optional.empty();
    } catch (IOException e) {
      throw new StartException("POLARJ_AUTO_SIZE needs /proc/meminfo: " + e, e);
    }
  }

  /**
   * The heap of a backup command, as in {@code bin/heap-options}. The JVM's default of a quarter
   * could exceed the limit, and Kubernetes then kills every process of the container.
   */
  public long backupHeapMib() {
    return Math.max(256, (bytes / 16) >> 20);
  }

  /** Leaves memory for one replica's pool, pending redo and XENGINE's cache. */
  Optional<String> defaultText(Setting<?> setting) {
    long poolMib = Math.max(bytes / 8, (bytes - JVM_BYTES) / 3) >> 20;
    if (setting == DatabaseKeys.BUFFER_POOL_SIZE) {
      return Optional.of(poolMib + "M");
    }
    return setting == DatabaseKeys.REPLICA_BUFFER_POOL_SIZE
        ? Optional.of(poolMib / 2 + "M")
        : Optional.empty();
  }
}
