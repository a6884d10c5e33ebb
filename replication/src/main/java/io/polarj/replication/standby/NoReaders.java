package io.polarj.replication.standby;

import io.polarj.engine.replay.StandbyRedo;
import org.jspecify.annotations.NullMarked;

/** For a volume that no node reads. The action runs once the volume is consistent. */
@NullMarked
public record NoReaders(Runnable onConsistent) implements StandbyReaders {
  @Override
  public void start(StandbyRedo redo) {
    onConsistent.run();
  }

  @Override
  public long flushLsn() {
    return Long.MAX_VALUE;
  }

  @Override
  public long retainLsn() {
    return Long.MAX_VALUE;
  }

  @Override
  public long purgeLsn() {
    return Long.MAX_VALUE;
  }

  @Override
  public long lagMillis() {
    return 0;
  }

  @Override
  public long leaseNanos() {
    return 0;
  }
}
