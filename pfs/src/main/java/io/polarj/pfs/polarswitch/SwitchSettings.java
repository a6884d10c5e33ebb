package io.polarj.pfs.polarswitch;

/**
 * Settings of a {@link PolarSwitch}.
 *
 * @param maxInFlight the maximum number of pieces of reads in flight, and that of writes
 * @param attemptTimeoutMillis the time without a reply after which a piece is sent to another
 *     member; doubles on each attempt up to {@code longestAttemptTimeoutMillis}
 * @param firstBackoffMillis the backoff after a rejection; doubles up to {@code maxBackoffMillis}
 * @param ioTimeoutMillis the time after which a request fails with EIO, unless {@link
 *     FencedDevice#waitForStorage} was called
 */
public record SwitchSettings(
    int maxInFlight,
    int attemptTimeoutMillis,
    int longestAttemptTimeoutMillis,
    int firstBackoffMillis,
    int maxBackoffMillis,
    int ioTimeoutMillis) {

  public static final SwitchSettings DEFAULT = new SwitchSettings(256, 400, 3_200, 5, 500, 30_000);

  public SwitchSettings {
    if (maxInFlight <= 0
        || attemptTimeoutMillis <= 0
        || longestAttemptTimeoutMillis < attemptTimeoutMillis
        || firstBackoffMillis <= 0
        || maxBackoffMillis < firstBackoffMillis
        || ioTimeoutMillis <= 0) {
      throw new IllegalArgumentException("PolarSwitch settings out of range: " + this);
    }
  }

  long attemptTimeoutNanos(int attempt) {
    return doubled(attemptTimeoutMillis, longestAttemptTimeoutMillis, attempt);
  }

  long backoffNanos(int attempt) {
    return doubled(firstBackoffMillis, maxBackoffMillis, attempt);
  }

  private static long doubled(int firstMillis, int longestMillis, int times) {
    long millis = (long) firstMillis << Math.min(times, 20);
    return Math.min(millis, longestMillis) * 1_000_000;
  }
}
