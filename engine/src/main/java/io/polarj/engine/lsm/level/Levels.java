package io.polarj.engine.lsm.level;

import io.polarj.engine.btree.IndexCursor;
import io.polarj.engine.btree.IndexStore;
import io.polarj.engine.btree.KeyChange;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.lsm.block.Tombstone;
import io.polarj.engine.lsm.extent.TreeLocation;
import io.polarj.engine.mtr.Mtr;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.StampedLock;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The sorted map of one LSM tree: its current {@link Shape}, and the writes to its active memtable.
 * Thread-safe, provided that the caller serializes the writes of each key.
 *
 * <p>Readers hold nothing. Flushes and compactions do not change the content of the map, so a shape
 * stays valid for a read that began while it was current. Every page names its memtable or extent.
 * A read that meets a page freed since then fails, and {@link #read} repeats it with the new shape.
 * That protects locking reads, which have no snapshot, and readers on replicas alike.
 */
public final class Levels {
  /** The length of a value's prefix that tells a record from a tombstone. */
  public static final int KEYS_ONLY = 1;

  private record Loaded(long changes, Shape shape) {}

  private final TreeLocation location;
  private final Manifest manifest;
  private final AtomicLong changes = new AtomicLong();

  /** Writers share it. A switch excludes them, so that a frozen memtable never changes. */
  private final StampedLock switching = new StampedLock();

  private volatile Loaded loaded = new Loaded(-1, null);

  public Levels(TreeLocation location) {
    this.location = location;
    this.manifest = new Manifest(location);
  }

  public TreeLocation location() {
    return location;
  }

  public Manifest manifest() {
    return manifest;
  }

  /** Call it after the manifest has changed, and before any page that it listed is freed. */
  public void manifestChanged() {
    changes.incrementAndGet();
  }

  /** Discards all that was derived from the tree's pages. */
  public synchronized void reload() {
    if (loaded.shape != null) {
      loaded.shape.tombstoneRanges().close();
    }
    manifest.forget();
    manifestChanged();
  }

  public Shape shape() {
    Loaded known = loaded;
    return known.changes == changes.get() ? known.shape : load();
  }

  private synchronized Shape load() {
    long seen = changes.get();
    if (loaded.changes != seen) {
      loaded = new Loaded(seen, new Shape(location, manifest.current(), loaded.shape));
    }
    return loaded.shape;
  }

  /** The shape that was read last, or null. Reads no page. */
  public Shape loadedShape() {
    return loaded.shape;
  }

  boolean isCurrent(Shape shape) {
    Loaded known = loaded;
    return known.changes == changes.get() && shape.equals(known.shape);
  }

  /** Runs a read without side effects, again if its shape was released under it. */
  public <T> T read(Function<Shape, T> reader) {
    while (true) {
      Shape shape = shape();
      try {
        return reader.apply(shape);
      } catch (EngineException.Corruption e) {
        if (isCurrent(shape)) {
          throw e;
        }
      }
    }
  }

  public byte[] get(byte[] key) {
    return get(key, IndexStore.WHOLE);
  }

  /** A long value may be cut after {@code valueBytes}. */
  public byte[] get(byte[] key, int valueBytes) {
    return read(shape -> shape.get(key, valueBytes));
  }

  /** Long values may be cut after {@code valueBytes}. */
  public IndexCursor scan(byte[] low, byte[] high, boolean reverse, int valueBytes) {
    return new LevelsCursor(this, new KeyBounds(low, high), reverse, valueBytes);
  }

  /** A key a few MiB of records above this one, or null if the tree ends before. */
  public byte[] partBoundary(byte[] from) {
    return read(shape -> LevelsCursor.partBoundary(shape, from));
  }

  /** Brings the cold blocks of a short range into the caches. Its low key is not null. */
  public void fetch(KeyBounds range) {
    if (!read(shape -> shape.level2().isLocal(range))) {
      IndexCursor records = scan(range.low(), range.high(), false, KEYS_ONLY);
      while (records.next()) {
        // Reading a record caches its block.
      }
    }
  }

  /**
   * Stores a value, or removes the key if it is null. {@code afterChange} runs in the change's
   * mini-transaction. Returns the commit LSN.
   */
  public long write(byte[] key, byte[] value, Consumer<Mtr> afterChange) {
    long stamp = switching.readLock();
    try {
      // Without an older record to hide, the memtable's record can simply go.
      byte[] stored =
          value == null && read(shape -> shape.olderSourceMayContain(key))
              ? Tombstone.VALUE
              : value;
      Memtable active = shape().active();
      return active.tree().modify(key, MemtableWrite.of(active, key, stored, afterChange));
    } finally {
      switching.unlockRead(stamp);
    }
  }

  /**
   * Makes changes that treat their keys as absent, in a leaf without row locks. Returns the
   * position of the change that ended the batch, or its size.
   */
  public int writeAll(List<? extends KeyChange> batch, long leafId) {
    long stamp = switching.readLock();
    try {
      Memtable active = shape().active();
      return active
          .tree()
          .modifyAll(
              batch.stream().map(change -> MemtableWrite.of(active, change, leafId)).toList());
    } finally {
      switching.unlockRead(stamp);
    }
  }

  /** Runs a change of the active memtable while no write is in progress. */
  public void excludingWriters(Runnable change) {
    long stamp = switching.writeLock();
    try {
      change.run();
    } finally {
      switching.unlockWrite(stamp);
    }
  }
}
