package io.polarj.engine.storage;

import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.recovery.RedoRetention;
import io.polarj.engine.redo.LogAppender;
import io.polarj.engine.redo.RemoteDurability;
import io.polarj.engine.redo.Timelines;
import io.polarj.platform.FormatLevel;
import java.util.function.LongConsumer;
import org.jspecify.annotations.NullMarked;

/** The redo of a primary, as replicas, standbys and the archive follow it. Thread-safe. */
@NullMarked
public interface RedoFeed {
  /** The end of the redo that is durable, on synchronous standbys too. */
  long durableLsn();

  /** The end of the redo that is durable in this database's own storage. */
  long locallyDurableLsn();

  /** The end of the log at startup. */
  long recoveredLsn();

  /**
   * The listener receives each new durable LSN, on the thread that advanced it. It must not block.
   */
  void onDurable(LongConsumer listener);

  /** Like {@link #onDurable}, for {@link #locallyDurableLsn}. */
  void onLocallyDurable(LongConsumer listener);

  /** Where synchronous standbys confirm redo. */
  RemoteDurability remote();

  /** Where the redo and the pages can be read. */
  DatabaseStorage storage();

  /** See {@link LogAppender#recentRedo}. */
  byte[] recentRedo(long fromLsn, long toLsn);

  /** Keeps the redo that a replica, a standby or the archive still needs (E4). */
  void hold(RedoRetention hold);

  Checkpoint checkpoint();

  /** The history of the log, including the timeline that this start began. */
  default Timelines timelines() {
    return checkpoint().timelines();
  }

  /** The formats that every reader of the redo understands. */
  FormatLevel formatLevel();

  /** False once the log has failed, after which nothing can be written. */
  boolean healthy();
}
