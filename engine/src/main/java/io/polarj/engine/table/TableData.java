package io.polarj.engine.table;

import io.polarj.engine.api.ReadMode;
import io.polarj.engine.btree.BTree;
import io.polarj.engine.btree.IndexStore;
import io.polarj.engine.codec.KeyCodec;
import io.polarj.engine.codec.RowCodec;
import io.polarj.engine.codec.RowLayout;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TableStorage;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * One version of a table's definition with its trees and counters, shared by all its users.
 *
 * <p>Background work, such as purge and the rollback of losers, holds no metadata lock. It calls
 * {@link #pin} instead, and {@link #discard} waits for it before the table's file is removed.
 */
public final class TableData {
  private final TableDef def;
  private final IndexTree clustered;
  private final List<IndexTree> secondaries;
  private final RowCodec rows;
  private final int headBytes;
  private final boolean hiddenKey;
  private final boolean cold;
  private final Counters counters;

  /** The state that all versions of a table share. */
  public static final class Counters {
    final RowCount rows = new RowCount();
    final AtomicLong nextRowId = new AtomicLong();
    final AutoIncrement autoIncrement;
    final ReentrantReadWriteLock pins = new ReentrantReadWriteLock();
    volatile boolean discarded;
    volatile long lastSnapshot = Long.MAX_VALUE;

    public Counters(AutoIncrement autoIncrement) {
      this.autoIncrement = autoIncrement;
    }
  }

  public TableData(
      TableDef def,
      RowLayout layout,
      IndexTree clustered,
      List<IndexTree> secondaries,
      Counters counters) {
    this.def = def;
    this.clustered = clustered;
    this.secondaries = List.copyOf(secondaries);
    this.rows = new RowCodec(def.columns(), layout);
    this.headBytes = Math.max(BTree.MAX_INLINE_BYTES + 1, Version.HEADER + rows.maxFixedBytes());
    this.hiddenKey = def.primary().columns().isEmpty();
    this.cold = TableStorage.of(def).cold();
    this.counters = counters;
  }

  /** Initializes the row count and the next row id when the table is first opened. */
  public void initializeCounters() {
    counters.rows.startFrom(clustered.tree().estimate(null, null));
    if (hiddenKey) {
      byte[] last = clustered.tree().highestKey();
      counters.nextRowId.set(last != null ? KeyCodec.rowId(last) + 1 : 1);
    }
  }

  public TableDef def() {
    return def;
  }

  public long id() {
    return def.id();
  }

  public IndexTree clustered() {
    return clustered;
  }

  public List<IndexTree> secondaries() {
    return secondaries;
  }

  public Counters counters() {
    return counters;
  }

  public RowCodec rows() {
    return rows;
  }

  /** How much of a row version a read in that mode needs at first. A shorter version is whole. */
  int prefixBytes(ReadMode mode) {
    return mode.defersLongValues() ? headBytes : IndexStore.WHOLE;
  }

  /** The whole length of a row version, which may have been cut. */
  int length(byte[] version) {
    return version.length < headBytes ? version.length : rows.end(version, Version.HEADER);
  }

  boolean hiddenKey() {
    return hiddenKey;
  }

  boolean isCold() {
    return cold;
  }

  long nextRowId() {
    return counters.nextRowId.getAndIncrement();
  }

  /** The row id in a clustered key, 0 when the table has a primary key. */
  long rowId(byte[] clusteredKey) {
    return hiddenKey ? KeyCodec.rowId(clusteredKey) : 0;
  }

  IndexTree index(IndexDef index) {
    return index(index.id());
  }

  public IndexTree index(long indexId) {
    if (indexId == clustered.id()) {
      return clustered;
    }
    IndexTree found = secondary(indexId);
    if (found == null) {
      throw new EngineException.TableChanged(def.schema() + "." + def.name());
    }
    return found;
  }

  IndexTree secondary(long indexId) {
    for (int i = 0; i < secondaries.size(); i++) {
      if (secondaries.get(i).id() == indexId) {
        return secondaries.get(i);
      }
    }
    return null;
  }

  /** Keeps the table's file until {@link #unpin}. Returns false if the table has been dropped. */
  boolean pin() {
    counters.pins.readLock().lock();
    if (counters.discarded) {
      counters.pins.readLock().unlock();
      return false;
    }
    return true;
  }

  void unpin() {
    counters.pins.readLock().unlock();
  }

  /** Runs work that needs the table's file, unless the table has been dropped. */
  public void unlessDropped(Runnable work) {
    if (pin()) {
      try {
        work.run();
      } finally {
        unpin();
      }
    }
  }

  /** Waits for background work and refuses any more, because the file is about to be removed. */
  public void discard() {
    counters.pins.writeLock().lock();
    try {
      counters.discarded = true;
    } finally {
      counters.pins.writeLock().unlock();
    }
  }

  /** Waits until the background work in progress on this table has ended. */
  @SuppressWarnings("LockNotBeforeTry") // Nothing runs under the lock.
  public void awaitBackgroundWork() {
    counters.pins.writeLock().lock();
    counters.pins.writeLock().unlock();
  }

  /** Delays a statement while the background work of an index lags. No latch may be held. */
  void throttle() {
    clustered.tree().throttle();
    for (int i = 0; i < secondaries.size(); i++) {
      secondaries.get(i).tree().throttle();
    }
  }

  /** On a standby: the table has been dropped or replaced, so later snapshots must not read it. */
  public void droppedAfter(long lastSnapshot) {
    counters.lastSnapshot = lastSnapshot;
  }

  boolean existsAt(long snapshot) {
    return snapshot <= counters.lastSnapshot;
  }

  void requireUsable() {
    if (counters.discarded) {
      throw new EngineException.TableChanged(def.schema() + "." + def.name());
    }
  }
}
