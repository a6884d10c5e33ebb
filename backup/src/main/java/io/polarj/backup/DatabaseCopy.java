package io.polarj.backup;

import io.polarj.engine.api.LogPosition;
import io.polarj.engine.redo.Timelines;

/**
 * A running database, a backup or a snapshot, as far as its history is concerned.
 *
 * @param name for messages
 * @param lsn the earliest point that it can show
 */
public record DatabaseCopy(String name, Timelines timelines, long lsn) {
  /** Whether the position is in the past of every state that this copy can show. */
  public boolean hasPassed(LogPosition position) {
    return position.lsn() <= lsn && timelines.contains(position);
  }
}
