package io.polarj.engine.api;

/**
 * The limits of the binary log.
 *
 * @param retentionSeconds how long a file is kept after it was closed; 0 for no limit
 * @param maxBytes the total size above which the oldest files are removed
 * @param maxFileBytes the size at which a file is closed, after the transaction that reaches it
 */
public record BinlogSettings(long retentionSeconds, long maxBytes, long maxFileBytes) {
  /** For a node that was given no settings, such as an offline check. It removes nothing. */
  public static final BinlogSettings UNLIMITED = new BinlogSettings(0, Long.MAX_VALUE, 1 << 30);

  /** Files expire whole, so each covers at most this fraction of a limit. */
  private static final int FILES_PER_LIMIT = 8;

  public long retentionMillis() {
    return retentionSeconds == 0 ? Long.MAX_VALUE : retentionSeconds * 1000;
  }

  public long fileBytes() {
    return Math.min(maxFileBytes, maxBytes / FILES_PER_LIMIT);
  }

  /** The age at which a file with transactions is closed. */
  public long fileMillis() {
    return retentionMillis() / FILES_PER_LIMIT;
  }
}
