package io.polarj.engine.kernel;

import io.polarj.engine.background.BackgroundThread;
import io.polarj.engine.background.BackgroundThreads;
import io.polarj.engine.buffer.Flusher;
import io.polarj.engine.buffer.Tablespace;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.mtr.MtrSource;
import io.polarj.engine.recovery.Checkpointer;
import io.polarj.engine.space.FileTail;
import io.polarj.engine.space.SpaceAllocator;
import io.polarj.engine.space.SpaceReserve;
import io.polarj.engine.space.SpaceShrinker;
import java.io.IOException;

/**
 * Returns unused space to the volume: removes dropped files, truncates the undo file and resizes
 * the reserve. Thread-safe.
 */
public final class SpaceMaintenance {
  /** A flush is forced only after this delay, because a busy engine often needs the undo again. */
  private static final long MAX_TRUNCATION_DELAY_NANOS = 10_000_000_000L;

  private static final long INTERVAL_NANOS = 500_000_000L;

  private final Tablespaces tablespaces;
  private final SpaceAllocator allocator;
  private final SpaceReserve reserve;
  private final Flusher flusher;
  private final Checkpointer checkpointer;
  private final BackgroundThread thread;
  private boolean hasUndo;
  private long awaitedLsn;
  private long awaitedSinceNanos;

  SpaceMaintenance(
      Tablespaces tablespaces,
      SpaceAllocator allocator,
      SpaceReserve reserve,
      Flusher flusher,
      Checkpointer checkpointer,
      BackgroundThreads threads) {
    this.tablespaces = tablespaces;
    this.allocator = allocator;
    this.reserve = reserve;
    this.flusher = flusher;
    this.checkpointer = checkpointer;
    thread =
        threads.retrying(
            "space",
            () -> {
              run();
              return INTERVAL_NANOS;
            });
  }

  void start() {
    thread.start();
  }

  public SpaceReserve reserve() {
    return reserve;
  }

  /**
   * Call it once. From then on the undo file is truncated when the shrinker has emptied its end.
   */
  public synchronized SpaceShrinker newUndoShrinker(MtrSource mtrs) {
    hasUndo = true;
    return new SpaceShrinker(Tablespaces.UNDO, mtrs, allocator);
  }

  /** Runs a round on this thread. */
  public synchronized void run() {
    tablespaces.removeDroppedFiles();
    if (hasUndo) {
      truncate(tablespaces.of(Tablespaces.UNDO));
    }
    reserve.maintain();
  }

  private void truncate(Tablespace undo) {
    try {
      FileTail tail = allocator.truncateIfUnused(undo, checkpointer.retainedLsn());
      if (!tail.isExcessive(undo)) {
        return;
      }
      if (tail.loweredLsn() != awaitedLsn) {
        awaitedLsn = tail.loweredLsn();
        awaitedSinceNanos = System.nanoTime();
      }
      if (reserve.refusal().isPresent()
          || System.nanoTime() - awaitedSinceNanos >= MAX_TRUNCATION_DELAY_NANOS) {
        flusher.requestBelow(awaitedLsn);
      }
    } catch (IOException e) {
      throw new EngineException.StorageFailure(undo.path() + " cannot be truncated", e);
    }
  }

  void close() {
    thread.close();
  }
}
