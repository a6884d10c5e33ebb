package io.polarj.storage.store;

import java.util.ArrayDeque;

/**
 * Bounds the memory for log entry payloads across all replicas of a disk. Beyond the limit, the
 * oldest durable payloads are evicted, and are read from the WAL on demand. Confined to one event
 * loop.
 */
final class LogCache {
  private final long limitBytes;
  private final ArrayDeque<DiskLog.Stored> order = new ArrayDeque<>();
  private long bytes;

  LogCache(long limitBytes) {
    this.limitBytes = limitBytes;
  }

  void add(DiskLog.Stored entry) {
    bytes += entry.header.payloadBytes();
    order.addLast(entry);
    while (bytes > limitBytes && (order.peekFirst().durable || order.peekFirst().forgotten)) {
      DiskLog.Stored oldest = order.pollFirst();
      bytes -= oldest.header.payloadBytes();
      oldest.payload = null;
    }
  }
}
