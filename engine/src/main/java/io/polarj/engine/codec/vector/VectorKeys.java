package io.polarj.engine.codec.vector;

import io.polarj.engine.schema.Centroids;
import io.polarj.engine.schema.VectorMetric;
import io.polarj.engine.schema.VectorOptions;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/**
 * The part of a VECTOR index's key that precedes the clustered key.
 *
 * <pre>
 * u32 cell   big-endian, like the next two
 * f32 scale  the signs, as +1 and -1, times this approximate the residual
 * f32 error  the length of the difference between the two
 * u64...     little-endian: bit i is set if component i of the residual is positive
 * </pre>
 *
 * <p>The residual leads from the cell's center to the vector's {@link #point}. Purge and checks
 * compute keys again, so the order of the arithmetic is part of the format.
 */
@NullMarked
public final class VectorKeys {
  private static final int SCALE = 4;
  private static final int ERROR = 8;
  private static final int SIGNS = 12;
  private static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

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
    byte[] key = Arrays.copyOf(cellPrefix(cell), SIGNS + residual.length / Byte.SIZE);
    double magnitudes = 0;
    for (int i = 0; i < residual.length; i++) {
      magnitudes += Math.abs(residual[i]);
      key[SIGNS + i / Byte.SIZE] |= (byte) ((residual[i] > 0 ? 1 : 0) << (i % Byte.SIZE));
    }
    // With this scale, the error is orthogonal to the residual, and estimates have no bias.
    double square = VectorDistance.wideProduct(residual, residual);
    double scale = magnitudes == 0 ? 0 : square / magnitudes;
    double error = Math.sqrt(Math.max(0, scale * scale * residual.length - square));
    INT.set(key, SCALE, Float.floatToIntBits((float) scale));
    INT.set(key, ERROR, Float.floatToIntBits((float) error));
    return key;
  }

  /** The bytes with which all keys of a cell begin. */
  public static byte[] cellPrefix(int cell) {
    byte[] prefix = new byte[SCALE];
    INT.set(prefix, 0, cell);
    return prefix;
  }

  public static int cell(byte[] key) {
    return (int) INT.get(key, 0);
  }

  static double scale(byte[] key) {
    return Float.intBitsToFloat((int) INT.get(key, SCALE));
  }

  static double error(byte[] key) {
    return Float.intBitsToFloat((int) INT.get(key, ERROR));
  }

  static long signs(byte[] key, int word) {
    return (long) LONG.get(key, SIGNS + word * Long.BYTES);
  }
}
