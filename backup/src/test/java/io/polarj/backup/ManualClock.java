package io.polarj.backup;

import io.polarj.platform.clock.Clock;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** A clock that only the test advances. */
@NullMarked
public final class ManualClock implements Clock {
  private long millis;

  public ManualClock(long millis) {
    this.millis = millis;
  }

  public void advance(long byMillis) {
    millis += byMillis;
  }

  @Override
  public long nanoTime() {
    return TimeUnit.MILLISECONDS.toNanos(millis);
  }

  @Override
  public long wallMillis() {
    return millis;
  }
}
