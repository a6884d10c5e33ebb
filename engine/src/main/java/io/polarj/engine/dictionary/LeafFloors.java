package io.polarj.engine.dictionary;

import io.polarj.engine.btree.BTree;
import io.polarj.engine.schema.Partitioning;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * The floor of a RANGE leaf is a partitioning key that none of its rows is below. A leaf gets one
 * when it takes over the range of a recycled partition, which can then be restored without a scan
 * of the leaf. A missing floor only causes that scan. For the primary. Thread-safe.
 */
@NullMarked
public final class LeafFloors {
  private static final byte[] NONE = {};

  private final BTree tree;

  /** It changes after the tree, so the redo of a removal precedes that of every lower row. */
  private final Map<Long, byte[]> cache = new ConcurrentHashMap<>();

  LeafFloors(BTree tree) {
    this.tree = tree;
  }

  private static byte[] key(long leafId) {
    return ByteBuffer.allocate(9).put((byte) 'F').putLong(leafId).array();
  }

  private byte[] floor(long leafId) {
    byte[] cached = cache.get(leafId);
    return cached != null ? cached : load(leafId);
  }

  private synchronized byte[] load(long leafId) {
    return cache.computeIfAbsent(leafId, id -> Objects.requireNonNullElse(tree.get(key(id)), NONE));
  }

  /** Whether the leaf is known to have no row below the bound. */
  public boolean reaches(long leafId, Partitioning.Value bound) {
    return Arrays.compareUnsigned(floor(leafId), HexFormat.of().parseHex(bound.key())) >= 0;
  }

  /** Records that the leaf has no row below the bound. */
  public void raise(long leafId, Partitioning.Value bound) {
    raise(leafId, HexFormat.of().parseHex(bound.key()));
  }

  private synchronized void raise(long leafId, byte[] floor) {
    if (Arrays.compareUnsigned(floor, floor(leafId)) > 0) {
      tree.put(key(leafId), floor);
      cache.put(leafId, floor);
    }
  }

  /** Gives a leaf's floor to its copy. The caller has blocked the writers. */
  public void copy(long leafId, long copyId) {
    raise(copyId, floor(leafId));
  }

  /** Removes the floor if the row that is about to be written is below it. */
  public void beforeWrite(long leafId, Supplier<byte[]> partitioningKey) {
    byte[] floor = floor(leafId);
    if (floor.length > 0 && Arrays.compareUnsigned(partitioningKey.get(), floor) < 0) {
      remove(leafId);
    }
  }

  public synchronized void remove(long leafId) {
    tree.remove(key(leafId));
    cache.remove(leafId);
  }
}
