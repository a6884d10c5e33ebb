package io.polarj.replication.shipping;

import io.polarj.engine.replay.BaseCopy;
import java.io.IOException;
import java.util.List;

/** A source's volume. Called on the shipper's loop, which it may block. */
public interface SourceStore {
  /** Whole groups, and whether they include the last one below the limit. */
  record Groups(byte[] bytes, boolean complete) {}

  /** False if the redo at this LSN has been removed. */
  boolean hasRedo(long lsn) throws IOException;

  /** Reads a bounded amount of redo. */
  Groups readRedo(long fromLsn, long limitLsn) throws IOException;

  List<BaseCopy.DataFile> files() throws IOException;

  /** See {@link BaseCopy#read}. */
  byte[] readPages(long firstPageId, int count) throws IOException;

  List<RedoHold> loadHolds() throws IOException;

  /** Atomic, and durable on return. */
  void saveHolds(List<RedoHold> holds) throws IOException;

  /**
   * Sets the oldest redo that must be kept, and the standbys with their purge holds. Takes effect
   * at once.
   */
  void publish(long redoLsn, List<AttachedStandby> standbys);
}
