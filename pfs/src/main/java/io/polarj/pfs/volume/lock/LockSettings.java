package io.polarj.pfs.volume.lock;

/**
 * The timing of the lock.
 *
 * @param leaseMillis an owner is considered dead after this long without a renewal
 * @param renewMillis the interval between renewals
 * @param acquireMillis the timeout of an attempt
 */
public record LockSettings(int leaseMillis, int renewMillis, int acquireMillis) {
  public static final LockSettings DEFAULT = new LockSettings(10_000, 2_500, 60_000);

  public LockSettings {
    if (renewMillis < 1 || leaseMillis < 3 * renewMillis || acquireMillis < 2 * leaseMillis) {
      throw new IllegalArgumentException(
          "a lease is at least three renewals, and the time to acquire at least two leases");
    }
  }

  /** How long an observer waits: the lease, plus a quarter for clock drift. */
  static long quietNanos(int leaseMillis) {
    return leaseMillis * 1_250_000L;
  }
}
