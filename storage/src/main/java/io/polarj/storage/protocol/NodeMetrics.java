package io.polarj.storage.protocol;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The counters and gauges of a ChunkServer and its disk. Counters start with the server, so a
 * decrease indicates a restart.
 *
 * @param reads disk reads, including the WAL's; likewise {@code writes} and {@code flushes}
 * @param readErrors failed reads; a failed write or flush stops the disk
 * @param inFlight I/Os in flight
 * @param walUsedBytes the used part of {@code walBytes}
 * @param dirtyBytes bytes applied but not yet written to their blocks
 * @param scrubbedBlocks blocks read by the scrubber
 * @param scrubPasses complete scrub passes over the disk
 * @param scrubPermille the progress of the current pass
 * @param damagedSectors sectors found damaged, of which {@code repairedSectors} were repaired
 * @param openDamage sectors and log entries that are currently damaged
 * @param divergentBlocks blocks that differ from another member's although both are intact
 * @param events counts of rare events, such as elections and full copies, keyed by the lower-case
 *     names of this module's {@link io.polarj.platform.loop.Probe}s, and the writes to each {@link
 *     DiskArea}
 */
public record NodeMetrics(
    long reads,
    long readBytes,
    long readErrors,
    long writes,
    long writtenBytes,
    long writeErrors,
    long flushes,
    long flushErrors,
    int inFlight,
    Latency read,
    Latency write,
    Latency flush,
    long walBytes,
    long walUsedBytes,
    long dirtyBytes,
    long checkpoints,
    long scrubbedBlocks,
    long scrubPasses,
    int scrubPermille,
    long damagedSectors,
    long repairedSectors,
    long openDamage,
    long divergentBlocks,
    Map<String, Long> events) {
  public static final NodeMetrics NONE =
      new NodeMetrics(
          0,
          0,
          0,
          0,
          0,
          0,
          0,
          0,
          0,
          Latency.NONE,
          Latency.NONE,
          Latency.NONE,
          0,
          0,
          0,
          0,
          0,
          0,
          0,
          0,
          0,
          0,
          0,
          Map.of());

  public NodeMetrics {
    events = Collections.unmodifiableMap(new TreeMap<>(events));
  }

  /** I/O latency over the last one to two minutes, in microseconds; 0 without I/O. */
  public record Latency(long p50Micros, long p99Micros, long p999Micros, long maxMicros) {
    public static final Latency NONE = new Latency(0, 0, 0, 0);
  }
}
