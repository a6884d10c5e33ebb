package io.polarj.engine.lsm.level;

import io.polarj.engine.btree.IndexCursor;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.lsm.block.Keys;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Iterates over the live records of an LSM tree. When the shape changes, it continues after its
 * last key in the new shape, so even a slow scan keeps no extent from being freed. Not thread-safe.
 */
final class LevelsCursor implements IndexCursor {
  private static final int PART_BLOCKS = 128;

  private final Levels levels;
  private final boolean reverse;
  private final int valueBytes;

  /** The range, without the parts that were split off. */
  private KeyBounds bounds;

  private Shape shape;
  private IndexCursor merged;
  private boolean ended;

  private byte[] key;
  private byte[] value;

  LevelsCursor(Levels levels, KeyBounds bounds, boolean reverse, int valueBytes) {
    this.valueBytes = valueBytes;
    this.levels = levels;
    this.bounds = bounds;
    this.reverse = reverse;
  }

  @Override
  public boolean next() {
    while (!ended) {
      if (merged == null || !levels.isCurrent(shape)) {
        shape = levels.shape();
        merged =
            new ShapeCursor(
                shape,
                new ScanRange(remaining(), reverse),
                valueBytes,
                levels.location().tombstonesRead());
      }
      try {
        ended = !merged.next();
        value = ended ? null : merged.value();
      } catch (RuntimeException e) {
        merged = null;
        if (e instanceof EngineException.Corruption && !levels.isCurrent(shape)) {
          continue;
        }
        throw e;
      }
      if (!ended) {
        key = merged.key();
        return true;
      }
    }
    return false;
  }

  private KeyBounds remaining() {
    if (key == null) {
      return bounds;
    }
    return reverse
        ? new KeyBounds(bounds.low(), key)
        : new KeyBounds(Keys.successor(key), bounds.high());
  }

  @Override
  public byte[] key() {
    return key;
  }

  @Override
  public byte[] value() {
    return value;
  }

  @Override
  public Supplier<IndexCursor> splitOff(int groupBytes) {
    if (reverse || ended) {
      return null;
    }
    byte[] from = Objects.requireNonNullElse(remaining().low(), Keys.LOWEST);
    byte[] boundary = KeyBounds.groupBoundary(levels.partBoundary(from), groupBytes);
    ended = boundary == null || !Keys.below(boundary, bounds.high());
    byte[] to = ended ? bounds.high() : boundary;
    bounds = new KeyBounds(boundary, bounds.high());
    key = null;
    merged = null;
    return () -> levels.scan(from, to, false, valueBytes);
  }

  /** The nearest of the boundaries that the sources propose, or null if all end before theirs. */
  static byte[] partBoundary(Shape shape, byte[] from) {
    return Stream.concat(
            shape.memtables().stream().map(memtable -> memtable.tree().partBoundary(from)),
            shape.runs().stream().map(run -> run.boundaryAbove(from, PART_BLOCKS)))
        .filter(Objects::nonNull)
        .min(Keys::compare)
        .orElse(null);
  }
}
