package io.polarj.engine.kernel;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.recovery.Checkpointer;
import io.polarj.engine.recovery.RedoRetention;
import io.polarj.engine.redo.LogAppender;
import io.polarj.engine.redo.LogWriter;
import io.polarj.engine.redo.RemoteDurability;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.engine.storage.RedoFeed;
import io.polarj.platform.FormatLevel;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * The positions, durability and health of the primary's redo. Unlike the {@link LogWriter}, it
 * counts redo as durable only when the synchronous standbys have it too. Thread-safe.
 */
@NullMarked
public final class RedoLog implements RedoFeed {
  private final DatabaseStorage storage;
  private final LogWriter log;
  private final LogAppender appender;
  private final Checkpointer checkpointer;
  private final long recoveredLsn;
  private final Supplier<FormatLevel> formatLevel;

  RedoLog(
      DatabaseStorage storage,
      LogWriter log,
      LogAppender appender,
      Checkpointer checkpointer,
      long recoveredLsn,
      Supplier<FormatLevel> formatLevel) {
    this.storage = storage;
    this.log = log;
    this.appender = appender;
    this.checkpointer = checkpointer;
    this.recoveredLsn = recoveredLsn;
    this.formatLevel = formatLevel;
  }

  /**
   * Returns when redo below the LSN is durable (E2), on synchronous standbys too. Throws {@code
   * StorageFailure}.
   */
  public void waitDurable(long lsn) {
    waitDurable(lsn, () -> false);
  }

  /**
   * Like {@link #waitDurable(long)}, but {@code cancelled} can end a wait for space or for a
   * standby.
   */
  public void waitDurable(long lsn, BooleanSupplier cancelled) {
    log.waitDurable(lsn, cancelled);
    log.remote().await(lsn, cancelled);
  }

  /** Returns when all redo that has been logged is durable. */
  public void flush() {
    waitDurable(newestLsn());
  }

  /** Like {@link #flush}, but does not wait for standbys. */
  public void flushLocally() {
    log.waitDurable(newestLsn(), () -> false);
  }

  /** The end of all reserved redo, durable or not. */
  public long newestLsn() {
    return log.newestLsn();
  }

  @Override
  public long durableLsn() {
    return log.remote().durableLsn();
  }

  @Override
  public long locallyDurableLsn() {
    return log.durableLsn();
  }

  @Override
  public long recoveredLsn() {
    return recoveredLsn;
  }

  @Override
  public void onDurable(LongConsumer listener) {
    log.addListener(_ -> listener.accept(durableLsn()));
    log.remote().addListener(listener);
  }

  @Override
  public void onLocallyDurable(LongConsumer listener) {
    log.addListener(listener);
  }

  @Override
  public RemoteDurability remote() {
    return log.remote();
  }

  @Override
  public DatabaseStorage storage() {
    return storage;
  }

  @Override
  public byte[] recentRedo(long fromLsn, long toLsn) {
    return appender.recentRedo(fromLsn, toLsn);
  }

  @Override
  public void hold(RedoRetention hold) {
    checkpointer.hold(hold);
  }

  @Override
  public Checkpoint checkpoint() {
    return checkpointer.current();
  }

  @Override
  public FormatLevel formatLevel() {
    return formatLevel.get();
  }

  @Override
  public boolean healthy() {
    return log.failure() == null;
  }

  /**
   * Throws if the engine has failed. {@link Kernel#close} leaves a failed engine to recovery
   * without an error, so a caller that relies on its flush calls this afterwards.
   */
  public void requireHealthy() {
    if (!healthy()) {
      throw new EngineException.StorageFailure(
          "the engine failed before all its changes were stored; retry when storage works again",
          log.failure());
    }
  }

  /** Ends all waits for space and for standbys, because the engine is closing. */
  public void abortWaits() {
    log.outOfSpaceState().close();
    log.remote().abort();
  }

  /** Whether the engine has failed or is closing, so that waiting for space is pointless. */
  public boolean closing() {
    return log.failure() != null || log.outOfSpaceState().closing();
  }
}
