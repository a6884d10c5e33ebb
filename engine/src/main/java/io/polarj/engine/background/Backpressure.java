package io.polarj.engine.background;

/**
 * The pause of a writer while background work lags. It grows exponentially with the lag, so any
 * number of writers settles at the rate that the work sustains, and stops only if the work does.
 */
public final class Backpressure {
  private static final long FIRST_PAUSE_NANOS = 10_000L;
  private static final int DOUBLINGS = 10;

  /** Bounded, because the writer may hold what the background work needs. */
  private static final long MAX_PAUSE_NANOS = 1_000_000_000L;

  private Backpressure() {}

  /** Zero up to three quarters of the limit, 10 ms just below it, and a second from there on. */
  public static long pauseNanos(long lag, long limit) {
    long quarter = limit / 4;
    long excess = lag - (limit - quarter);
    if (excess <= 0) {
      return 0;
    }
    return lag >= limit
        ? MAX_PAUSE_NANOS
        : (long) (FIRST_PAUSE_NANOS * Math.pow(2, (double) DOUBLINGS * excess / quarter));
  }
}
