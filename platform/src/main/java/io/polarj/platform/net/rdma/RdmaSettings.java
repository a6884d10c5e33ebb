package io.polarj.platform.net.rdma;

/**
 * The settings of an {@link RdmaNetwork}. Each connection has {@code depth} registered buffers of
 * {@code slotBytes} in each direction, and there are at most {@code maxConnections} connections.
 */
public record RdmaSettings(
    long clusterId,
    int connectTimeoutMillis,
    int firstBackoffMillis,
    int maxBackoffMillis,
    int maxQueuedBytes,
    int slotBytes,
    int depth,
    int maxConnections) {

  public RdmaSettings {
    if (connectTimeoutMillis <= 0
        || firstBackoffMillis <= 0
        || maxBackoffMillis < firstBackoffMillis
        || maxQueuedBytes < 8 << 20
        || slotBytes < 1024
        || slotBytes > 1 << 20
        || depth < 4
        || depth > 1024
        || maxConnections < 1
        || maxConnections > 1024) {
      throw new IllegalArgumentException("RDMA settings out of range: " + this);
    }
  }

  /** Uses 32 buffers of 32 KiB in each direction, or 2 MiB per connection. A page fits in one. */
  public static RdmaSettings forCluster(long clusterId) {
    return new RdmaSettings(clusterId, 2_000, 10, 1_000, 64 << 20, 32 << 10, 32, 128);
  }

  long bytesPerConnection() {
    return 2L * depth * slotBytes;
  }

  /**
   * The completion queue's size, which covers every possible request so that it cannot overflow.
   */
  int completions() {
    return 2 * depth * maxConnections;
  }
}
