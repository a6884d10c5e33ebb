package io.polarj.server.config;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import org.jspecify.annotations.NullMarked;

/** The memory that limits the buffer pools. */
@NullMarked
public final class HostMemory {
  /** A frame of 16 KiB has about 256 bytes of objects in the heap. */
  public static final int POOL_BYTES_PER_HEAP_BYTE = 64;

  private HostMemory() {}

  /** The memory of the host, or the limit of this process's cgroup if that is lower. */
  public static long totalBytes() {
    return ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
        .getTotalMemorySize();
  }

  /** The frame descriptors may fill a quarter of this, because queries can take half of a heap. */
  public static long heapForPools(long poolBytes) {
    return poolBytes / (POOL_BYTES_PER_HEAP_BYTE / 4);
  }
}
