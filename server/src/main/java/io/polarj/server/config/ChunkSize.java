package io.polarj.server.config;

/**
 * The default chunk size of a new volume: 64 MiB, doubled until the volume has at most 1,024
 * chunks. Every chunk has a small constant cost on its servers, even when idle.
 */
public final class ChunkSize {
  private static final long MIN_BYTES = 64L << 20;
  private static final int MAX_CHUNKS = 1024;

  /** The default, as described in help texts. */
  public static final String DEFAULT = "64M, and more from 64G on";

  private ChunkSize() {}

  public static long of(long volumeBytes) {
    long bytes = MIN_BYTES;
    while (volumeBytes / bytes > MAX_CHUNKS) {
      bytes *= 2;
    }
    return bytes;
  }
}
