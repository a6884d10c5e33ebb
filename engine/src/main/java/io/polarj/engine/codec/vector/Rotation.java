package io.polarj.engine.codec.vector;

import org.jspecify.annotations.NullMarked;

/**
 * A fixed rotation that behaves like a random one. It keeps all distances, and spreads any vector
 * evenly over the axes, so that the signs of its components describe it well. The arithmetic is
 * part of the stored format.
 */
@NullMarked
final class Rotation {
  private static final int ROUNDS = 4;
  private static final long GOLDEN_RATIO = 0x9e3779b97f4a7c15L;

  private Rotation() {}

  /** Transforms the longest head and tail whose length is a power of two, in turn. */
  static void apply(float[] point) {
    int block = Integer.highestOneBit(point.length);
    float scale = (float) (1 / Math.sqrt(block));
    for (int round = 0; round < ROUNDS; round++) {
      int from = round % 2 == 0 ? 0 : point.length - block;
      for (int i = 0; i < block; i++) {
        point[from + i] *= sign((long) round * block + i) * scale;
      }
      hadamard(point, from, block);
    }
  }

  private static int sign(long seed) {
    long bits = (seed + 1) * GOLDEN_RATIO;
    return (int) (((bits ^ (bits >>> Integer.SIZE)) * GOLDEN_RATIO) >> (Long.SIZE - 1)) | 1;
  }

  private static void hadamard(float[] values, int from, int length) {
    for (int half = 1; half < length; half *= 2) {
      for (int pair = 0; pair < length / 2; pair++) {
        int low = from + pair + (pair & -half);
        float a = values[low];
        float b = values[low + half];
        values[low] = a + b;
        values[low + half] = a - b;
      }
    }
  }
}
