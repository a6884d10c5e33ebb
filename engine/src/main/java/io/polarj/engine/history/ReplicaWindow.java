package io.polarj.engine.history;

import io.polarj.engine.api.ReadOnlyEngine;
import io.polarj.engine.dictionary.CatalogCache;
import io.polarj.engine.dictionary.Dictionary;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.trx.EngineTransaction;
import io.polarj.engine.trx.Snapshots;
import io.polarj.platform.clock.Clock;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/** The window of a replica or a standby, whose points arrive with the redo. Thread-safe. */
@NullMarked
public final class ReplicaWindow extends FlashbackWindow {
  private static final Duration MAX_WAIT = Duration.ofSeconds(5);
  private static final long POLL_NANOS = 2_000_000;

  private final Snapshots snapshots;
  private final Clock clock;

  public ReplicaWindow(
      Dictionary dictionary, CatalogCache catalog, Snapshots snapshots, Clock clock) {
    super(dictionary, catalog);
    this.snapshots = snapshots;
    this.clock = clock;
  }

  @Override
  public void configure(Limits limits) {
    throw ReadOnlyEngine.refused();
  }

  @Override
  public boolean shorten() {
    throw ReadOnlyEngine.refused();
  }

  @Override
  void recordUpTo(long wallMicros) {
    // Only the primary records.
  }

  @Override
  void awaitRecorded(long wallMicros, EngineTransaction reader) {
    if (wallMicros < Micros.of(clock.wallTime().plus(MAX_WAIT))) {
      await(() -> hasRecorded(wallMicros), reader);
    }
  }

  @Override
  void awaitVisible(long lsn, EngineTransaction reader) {
    if (!await(() -> snapshots.current() >= lsn, reader)) {
      throw new EngineException.ReplicaBehind("LSN " + lsn, MAX_WAIT);
    }
  }

  private boolean await(BooleanSupplier condition, EngineTransaction reader) {
    long begin = clock.nanoTime();
    while (!condition.getAsBoolean()) {
      reader.requireActive();
      if (reader.lockOwner().takeInterrupt() || reader.lockOwner().killed()) {
        throw new EngineException.Interrupted();
      }
      if (clock.nanoTime() - begin >= MAX_WAIT.toNanos()) {
        return false;
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
    return true;
  }
}
