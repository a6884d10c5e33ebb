package io.polarj.platform.net;

/**
 * The settings of a {@link TcpNetwork}. Both ends must have the same {@code clusterId}, which
 * guards against misconfiguration, not against attackers.
 *
 * @param maxQueuedBytes the limit of queued messages per peer; further ones are dropped
 * @param connectionsPerPeer the connections of each link; more than one allows reordering
 * @param hostSockets whether processes on one host may use Unix sockets instead of TCP
 */
public record TcpSettings(
    long clusterId,
    int connectTimeoutMillis,
    int userTimeoutMillis,
    int firstBackoffMillis,
    int maxBackoffMillis,
    int maxQueuedBytes,
    int connectionsPerPeer,
    boolean hostSockets) {
  /** More connections than this bring no benefit. */
  private static final int MAX_CONNECTIONS = 16;

  private static final int DEFAULT_QUEUED_BYTES = 64 << 20;

  /**
   * Below the election timeout, so that leaders reconnect to a restarted node before it campaigns.
   */
  private static final int MAX_BACKOFF_MILLIS = 100;

  public TcpSettings {
    if (connectTimeoutMillis <= 0
        || userTimeoutMillis <= 0
        || firstBackoffMillis <= 0
        || maxBackoffMillis < firstBackoffMillis
        || connectionsPerPeer < 1
        || connectionsPerPeer > MAX_CONNECTIONS
        || maxQueuedBytes < Frames.MAX_BODY_BYTES) {
      throw new IllegalArgumentException("TCP settings out of range: " + this);
    }
  }

  public static TcpSettings forCluster(long clusterId) {
    return new TcpSettings(
        clusterId, 2_000, 10_000, 10, MAX_BACKOFF_MILLIS, DEFAULT_QUEUED_BYTES, 1, true);
  }

  /** Returns a copy with the given number of connections per link. */
  public TcpSettings withConnections(int count) {
    return new TcpSettings(
        clusterId,
        connectTimeoutMillis,
        userTimeoutMillis,
        firstBackoffMillis,
        maxBackoffMillis,
        maxQueuedBytes,
        count,
        hostSockets);
  }

  public TcpSettings withHostSockets(boolean used) {
    return new TcpSettings(
        clusterId,
        connectTimeoutMillis,
        userTimeoutMillis,
        firstBackoffMillis,
        maxBackoffMillis,
        maxQueuedBytes,
        connectionsPerPeer,
        used);
  }

  /** The share of the queue limit for each of a link's connections. */
  int queuedBytesPerConnection() {
    return Math.max(
        Frames.MAX_BODY_BYTES + Frames.HEADER_BYTES, maxQueuedBytes / connectionsPerPeer);
  }
}
