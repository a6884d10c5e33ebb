package io.polarj.replication;

/**
 * Replication settings. A replica uses the lease duration of its primary. Every other setting is
 * local to the node.
 *
 * @param leaseMillis how long a replica may serve reads after it sent a renewal request that was
 *     granted
 * @param leaseMarginMillis how much longer the primary waits before it evicts the replica; must
 *     exceed the clock drift over one lease (R7)
 * @param heartbeatMillis the interval between announcements, and between acknowledgements, when
 *     idle
 * @param silenceMillis how long a replica waits for a message before it attaches again
 * @param coalesceMicros how long an announcement waits for the previous one to be acknowledged
 * @param stallMillis how long a replica may make no progress before renewals are refused
 * @param maxLagBytes the lag above which renewals are refused, because the replica would delay
 *     flushing
 * @param maxReplicas the maximum number of attached replicas
 * @param applyStepBytes how much redo a replica applies between two acknowledgements
 */
public record ReplicationSettings(
    long leaseMillis,
    long leaseMarginMillis,
    long heartbeatMillis,
    long silenceMillis,
    long coalesceMicros,
    long stallMillis,
    long maxLagBytes,
    int maxReplicas,
    long applyStepBytes) {
  private static final long MILLI = 1_000_000L;

  /**
   * The primary sees progress only after a step, so a replica that needs {@code stallMillis} for
   * one is evicted. A group that exceeds a step is read repeatedly, so a step must hold the 16
   * pages that a long value logs at once.
   */
  private static final long APPLY_STEP_BYTES = 320 << 10;

  public ReplicationSettings {
    require(heartbeatMillis >= 1, "heartbeatMillis", heartbeatMillis, "at least 1");
    require(
        leaseMillis >= 4 * heartbeatMillis,
        "leaseMillis",
        leaseMillis,
        "at least 4 times heartbeatMillis");
    require(
        leaseMarginMillis >= leaseMillis / 50 + 1,
        "leaseMarginMillis",
        leaseMarginMillis,
        "more than 2 % of leaseMillis");
    require(
        silenceMillis >= 2 * heartbeatMillis,
        "silenceMillis",
        silenceMillis,
        "at least 2 times heartbeatMillis");
    require(coalesceMicros >= 0, "coalesceMicros", coalesceMicros, "at least 0");
    require(stallMillis >= 1, "stallMillis", stallMillis, "at least 1");
    require(maxLagBytes >= 1 << 20, "maxLagBytes", maxLagBytes, "at least 1 MiB");
    require(maxReplicas >= 1, "maxReplicas", maxReplicas, "at least 1");
    require(applyStepBytes >= 64 << 10, "applyStepBytes", applyStepBytes, "at least 64 KiB");
  }

  private static void require(boolean ok, String name, long value, String allowed) {
    if (!ok) {
      throw new IllegalArgumentException(name + " is " + value + "; it must be " + allowed);
    }
  }

  public static ReplicationSettings defaults() {
    return new ReplicationSettings(
        2_000, 400, 200, 1_000, 2_000, 10_000, 256L << 20, 64, APPLY_STEP_BYTES);
  }

  public ReplicationSettings withLease(long millis, long marginMillis, long heartbeat) {
    return new ReplicationSettings(
        millis,
        marginMillis,
        heartbeat,
        Math.max(2 * heartbeat, millis / 2),
        coalesceMicros,
        stallMillis,
        maxLagBytes,
        maxReplicas,
        applyStepBytes);
  }

  public ReplicationSettings withLimits(long stall, long lagBytes) {
    return new ReplicationSettings(
        leaseMillis,
        leaseMarginMillis,
        heartbeatMillis,
        silenceMillis,
        coalesceMicros,
        stall,
        lagBytes,
        maxReplicas,
        applyStepBytes);
  }

  public long leaseNanos() {
    return leaseMillis * MILLI;
  }

  /** How long after a renewal the primary evicts a replica that has not renewed again. */
  public long evictionNanos() {
    return (leaseMillis + leaseMarginMillis) * MILLI;
  }

  /** How long a primary serves after the start of a round trip that found its epoch current. */
  public long primaryLeaseNanos() {
    return leaseNanos() * 2 / 5;
  }

  /** How long a successor waits after fencing: the primary's lease plus a margin for drift. */
  public long takeoverNanos() {
    return leaseNanos() / 2;
  }

  public long heartbeatNanos() {
    return heartbeatMillis * MILLI;
  }

  public long silenceNanos() {
    return silenceMillis * MILLI;
  }

  public long stallNanos() {
    return stallMillis * MILLI;
  }

  public long coalesceNanos() {
    return coalesceMicros * 1_000L;
  }
}
