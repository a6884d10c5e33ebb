package io.polarj.engine.codec.vector;

import io.polarj.engine.schema.Centroids;
import io.polarj.engine.schema.VectorMetric;
import io.polarj.engine.schema.VectorOptions;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/**
 * The part of a VECTOR index's key that precedes the clustered key.
 *
 * <pre>
 * u32 cell   big-endian; the rest is the code, and little-endian
 * f32 scale  the signs, as +1 and -1, times this approximate the residual
 * f32 error  the length of the difference between the two
 * u64...     bit i is set if component i of the residual is positive
 * </pre>
 *
 * <p>The residual leads from the cell's center to the vector's {@link #point}. Purge and checks
 * compute keys again, so the order of the arithmetic is part of the format.
 */
@NullMarked
public final class VectorKeys {
  public static final int CELL_BYTES = Integer.BYTES;

  private VectorKeys() {}

  /** The number of 64-bit words that hold the signs for a vector of this many bytes. */
  public static int words(int vectorBytes) {
    return Math.ceilDiv(vectorBytes / Float.BYTES, Long.SIZE);
  }

  /** A vector in the space of the centroids: padded, normalized for COSINE, and rotated. */
  public static float[] point(byte[] vector, VectorMetric metric) {
    float[] point = Arrays.copyOf(FloatVectors.decode(vector), Long.SIZE * words(vector.length));
    double square = metric == VectorMetric.COSINE ? VectorDistance.wideProduct(point, point) : 0;
    if (square > 0) {
      double factor = 1 / Math.sqrt(square);
      for (int i = 0; i < point.length; i++) {
        point[i] = (float) (point[i] * factor);
      }
    }
    Rotation.apply(point);
    return point;
  }

  public static byte[] encode(byte[] vector, VectorOptions options) {
    Centroids centroids = options.centroids();
    float[] point = point(vector, options.metric());
    int cell = centroids.cellOf(point);
    float[] residual = centroids.residual(point, cell);
    long[] signs = new long[residual.length / Long.SIZE];
    double magnitudes = 0;
    for (int i = 0; i < residual.length; i++) {
      magnitudes += Math.abs(residual[i]);
      signs[i / Long.SIZE] |= (residual[i] > 0 ? 1L : 0L) << (i % Long.SIZE);
    }
    // With this scale, the error is orthogonal to the residual, and estimates have no bias.
    double square = VectorDistance.wideProduct(residual, residual);
    double scale = magnitudes == 0 ? 0 : square / magnitudes;
    double error = Math.sqrt(Math.max(0, scale * scale * residual.length - square));
    ByteBuffer key = ByteBuffer.allocate(CELL_BYTES + Long.BYTES * (1 + signs.length));
    key.putInt(cell).order(ByteOrder.LITTLE_ENDIAN);
    key.putInt(Float.floatToIntBits((float) scale)).putInt(Float.floatToIntBits((float) error));
    key.asLongBuffer().put(signs);
    return key.array();
  }

  /** The bytes with which all keys of a cell begin. */
  public static byte[] cellPrefix(int cell) {
    return ByteBuffer.allocate(CELL_BYTES).putInt(cell).array();
  }

  public static int cell(byte[] key) {
    return ByteBuffer.wrap(key).getInt();
  }
}
