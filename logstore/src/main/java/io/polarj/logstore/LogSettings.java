package io.polarj.logstore;

/**
 * The limits and intervals of the log service. All roles of one log use the same values.
 *
 * @param maxBatchBytes the largest batch, which must hold the largest redo group
 * @param maxBatchesInFlight the number of batches that may be sent but not yet durable
 * @param maxLeadBytes the writer starts no batch this far beyond the durable LSN
 * @param maxApplyLagBytes the writer starts no batch this far beyond the fastest page server
 * @param cacheBytes the recent redo that a log node serves from memory
 * @param tickNanos the interval of heartbeats, retransmissions and gossip
 * @param stallNanos the time without progress after which the writer reports a stall
 */
public record LogSettings(
    int maxBatchBytes,
    int maxBatchesInFlight,
    long maxLeadBytes,
    long maxApplyLagBytes,
    long cacheBytes,
    long tickNanos,
    long stallNanos) {
  /** Leaves room for a batch and a view in one network frame. */
  private static final int BATCH_LIMIT = 4 << 20;

  public static final LogSettings DEFAULT =
      new LogSettings(3 << 20, 16, 8 << 20, 128 << 20, 32 << 20, 50_000_000, 500_000_000);

  public LogSettings {
    if (maxBatchBytes < 1 || maxBatchBytes > BATCH_LIMIT) {
      throw new IllegalArgumentException(
          "the batch size is " + maxBatchBytes + " bytes; it must be from 1 to " + BATCH_LIMIT);
    }
    if (maxBatchesInFlight < 1 || maxLeadBytes < 1 || maxApplyLagBytes < 1 || cacheBytes < 0) {
      throw new IllegalArgumentException("the writer's limits must be positive");
    }
    if (tickNanos < 1 || stallNanos < 2 * tickNanos) {
      throw new IllegalArgumentException("the stall timeout must be at least two ticks");
    }
  }
}
