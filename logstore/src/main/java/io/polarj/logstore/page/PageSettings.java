package io.polarj.logstore.page;

import io.polarj.logstore.LogSettings;
import java.time.Duration;

/**
 * The limits and intervals of page servers and their clients.
 *
 * @param maxPendingBytes a server stops reading the log while it holds this much unstored redo
 * @param checkpointNanos the longest time for which it postpones storing released versions
 * @param maxReads the page reads that may be waiting or in progress on a server
 * @param concurrentWrites the pages that a checkpoint updates at a time
 * @param pagesPerCopy the pages in one message to a peer, which must fit into a network frame
 * @param scrubPagesPerTick the least number of stored pages that are verified per tick; 0 disables
 *     the scrub
 * @param scrubPassTicks a large store is verified faster, so that a pass takes this long
 * @param readTimeoutNanos the time after which a client gives up a read
 */
public record PageSettings(
    long maxPendingBytes,
    long checkpointNanos,
    int maxReads,
    int concurrentWrites,
    int pagesPerCopy,
    int scrubPagesPerTick,
    long scrubPassTicks,
    long readTimeoutNanos) {

  public static final PageSettings DEFAULT =
      new PageSettings(
          256 << 20,
          10_000_000_000L,
          4096,
          32,
          128,
          4,
          Duration.ofDays(3).toNanos() / LogSettings.DEFAULT.tickNanos(),
          30_000_000_000L);

  public PageSettings {
    if (maxPendingBytes < 1
        || checkpointNanos < 1
        || maxReads < 1
        || concurrentWrites < 1
        || pagesPerCopy < 1
        || scrubPagesPerTick < 0
        || scrubPassTicks < 1
        || readTimeoutNanos < 1) {
      throw new IllegalArgumentException("the limits of a page server must be positive");
    }
  }

  /** A server that cannot store its redo reads further, so that it can reach a DROP. */
  public long maxBlockedPendingBytes() {
    return maxPendingBytes + maxPendingBytes / 2;
  }
}
