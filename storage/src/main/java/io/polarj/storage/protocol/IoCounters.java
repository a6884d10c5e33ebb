package io.polarj.storage.protocol;

/**
 * Client I/O on one replica since its server started: successful requests, their bytes, and their
 * total latency from arrival to reply. A decrease indicates a restart.
 */
public record IoCounters(
    long reads, long readBytes, long readMicros, long writes, long writtenBytes, long writeMicros) {
  public static final IoCounters ZERO = new IoCounters(0, 0, 0, 0, 0, 0);
}
