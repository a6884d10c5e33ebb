package io.polarj.sql.spill;

import io.polarj.sql.memory.CompoundValue;
import io.polarj.sql.value.geometry.analysis.Shape;
import java.util.Arrays;
import java.util.Objects;
import java.util.zip.CRC32C;

/** Several values as one key of a hash table. A {@code byte[]} is compared by content. */
public final class HashKey implements CompoundValue {
  private static final Shape SHAPE = content -> new HashKey((Object[]) content);
  private static final long GOLDEN_RATIO = 0x9e3779b97f4a7c15L;

  private final Object[] parts;
  private final int hash;

  public HashKey(Object[] parts) {
    this.parts = parts;
    long combined = 0;
    for (Object part : parts) {
      combined = combined * GOLDEN_RATIO + hash(part);
    }
    this.hash = mix(combined);
  }

  /** Unlike {@code hashCode}, it spreads structured numbers and similar strings over all bits. */
  static int hash(Object key) {
    return switch (key) {
      case null -> 0;
      case HashKey composite -> composite.hash;
      case Long number -> mix(number);
      case Double number -> mix(Double.doubleToLongBits(number));
      case byte[] bytes -> {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        yield mix(crc.getValue());
      }
      default -> mix(key.hashCode());
    };
  }

  private static int mix(long value) {
    long mixed = (value + 1) * GOLDEN_RATIO;
    return (int) (((mixed ^ (mixed >>> Integer.SIZE)) * GOLDEN_RATIO) >>> Integer.SIZE);
  }

  static boolean equal(Object a, Object b) {
    return (a instanceof byte[] x && b instanceof byte[] y)
        ? Arrays.equals(x, y)
        : Objects.equals(a, b);
  }

  @Override
  public boolean equals(Object other) {
    if (!(other instanceof HashKey that)
        || hash != that.hash
        || parts.length != that.parts.length) {
      return false;
    }
    for (int i = 0; i < parts.length; i++) {
      if (!equal(parts[i], that.parts[i])) {
        return false;
      }
    }
    return true;
  }

  @Override
  public int hashCode() {
    return hash;
  }

  @Override
  public Shape shape() {
    return SHAPE;
  }

  @Override
  public Object[] content() {
    return parts;
  }
}
