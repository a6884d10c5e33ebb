package io.polarj.server.cluster;

/**
 * The delay before a crashed role is restarted. A role that ran for a while restarts immediately. A
 * role that keeps crashing waits exponentially longer, so that it does not starve the others.
 */
final class RestartBackoff {
  private static final long HEALTHY_MILLIS = 60_000;
  private static final long FIRST_MILLIS = 1_000;
  private static final long MAX_MILLIS = 30_000;

  private long nextMillis;

  long millisAfter(long uptimeMillis) {
    if (uptimeMillis >= HEALTHY_MILLIS) {
      nextMillis = 0;
    }
    long pause = nextMillis;
    nextMillis = Math.clamp(2 * pause, FIRST_MILLIS, MAX_MILLIS);
    return pause;
  }
}
