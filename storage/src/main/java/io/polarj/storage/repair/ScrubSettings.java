package io.polarj.storage.repair;

/**
 * The settings of background verification.
 *
 * @param periodMillis every allocated block is read once per period; 0 disables scrubbing
 * @param bytesPerSecond the maximum read rate, or 0 to derive it from the data
 */
public record ScrubSettings(long periodMillis, long bytesPerSecond) {
  private static final long DAY_MILLIS = 86_400_000L;
  private static final long MIN_DERIVED_RATE = 32L << 20;

  public static final ScrubSettings DEFAULT = new ScrubSettings(DAY_MILLIS, 0);
  public static final ScrubSettings OFF = new ScrubSettings(0, 0);

  public ScrubSettings {
    if (periodMillis < 0 || (periodMillis > 0 && periodMillis < 100)) {
      throw new IllegalArgumentException(
          "scrub period of " + periodMillis + " ms is neither 0 (off) nor at least 100");
    }
    if (bytesPerSecond != 0 && bytesPerSecond < 1 << 16) {
      throw new IllegalArgumentException(
          "scrub limit of " + bytesPerSecond + " bytes/s is less than a block per second");
    }
  }

  /** The rate limit. A derived one covers the data in half a period, or half a day without one. */
  public long bytesPerSecondFor(long dataBytes) {
    long millis = periodMillis == 0 ? DAY_MILLIS : periodMillis;
    return bytesPerSecond != 0
        ? bytesPerSecond
        : Math.max(MIN_DERIVED_RATE, dataBytes * 2_000 / millis);
  }
}
