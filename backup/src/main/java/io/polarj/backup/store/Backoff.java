package io.polarj.backup.store;

import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** The pauses between the attempts of one request: exponential, with jitter. */
final class Backoff {
  private static final long FIRST_MILLIS = 200;
  private static final long MAX_MILLIS = 10_000;

  private final Duration limit;
  private final RandomGenerator random;
  private long ceilingMillis = FIRST_MILLIS;

  Backoff(Duration limit, RandomGenerator random) {
    this.limit = limit;
    this.random = random;
  }

  /** Empty if the next attempt would begin after the limit. */
  Optional<Duration> next(Duration elapsed, Duration retryAfter) {
    Duration pause = retryAfter.plusMillis(random.nextLong(ceilingMillis / 2, ceilingMillis));
    ceilingMillis = Math.min(2 * ceilingMillis, MAX_MILLIS);
    return Optional.of(pause).filter(_ -> elapsed.plus(pause).compareTo(limit) <= 0);
  }
}
