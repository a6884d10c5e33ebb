package io.polarj.engine.codec.vector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.polarj.engine.schema.Centroids;
import io.polarj.engine.schema.VectorMetric;
import io.polarj.engine.schema.VectorOptions;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@NullMarked
class VectorKeysTest {
  private static final int[] DIMENSIONS = {1, 3, 64, 65, 384, 450, 1536};

  private final Random random = new Random(1);

  private byte[] vector(int dimensions, double center, double spread) {
    float[] components = new float[dimensions];
    for (int i = 0; i < dimensions; i++) {
      components[i] = (float) (center + spread * (2 * random.nextDouble() - 1));
    }
    return FloatVectors.encode(components);
  }

  private VectorOptions options(VectorMetric metric, int dimensions, double center) {
    float[][] centers =
        Stream.generate(() -> VectorKeys.point(vector(dimensions, center, 1), metric))
            .limit(50)
            .toArray(float[][]::new);
    return new VectorOptions(metric, new Centroids(centers, 1));
  }

  /** Stored indexes stay valid only if every release and every machine computes these bits. */
  @Test
  void theKeysAreAStoredFormat() {
    CRC32 keys = new CRC32();
    for (VectorMetric metric : VectorMetric.values()) {
      for (int dimensions : DIMENSIONS) {
        VectorOptions trained = options(metric, dimensions, 0);
        for (int i = 0; i < 200; i++) {
          keys.update(VectorKeys.encode(vector(dimensions, 0, 1), trained));
        }
        keys.update(VectorKeys.encode(vector(dimensions, 0, 1), VectorOptions.of(metric)));
        keys.update(VectorKeys.encode(vector(dimensions, 0, 0), trained));
        keys.update(VectorKeys.encode(vector(dimensions, 0, Float.MAX_VALUE), trained));
      }
    }
    assertThat(keys.getValue()).isEqualTo(2624396637L);
  }

  @ParameterizedTest
  @EnumSource
  void distancesEqualThoseOfExactArithmeticAtAnyMagnitude(VectorMetric metric) {
    for (int dimensions : DIMENSIONS) {
      for (double spread : new double[] {1e-40, 1e-22, 1, 1e19, Float.MAX_VALUE}) {
        byte[] a = vector(dimensions, 0, spread);
        byte[] b = vector(dimensions, 0, spread);
        double aa = product(a, a).doubleValue();
        double bb = product(b, b).doubleValue();
        double ab = product(a, b).doubleValue();
        double lengths = Math.sqrt(aa * bb);
        double distance = new VectorDistance(metric, a).to(b);
        switch (metric) {
          case EUCLIDEAN ->
              assertThat(distance * distance).isCloseTo(aa + bb - 2 * ab, within(1e-6 * (aa + bb)));
          case COSINE -> assertThat(distance).isCloseTo(1 - ab / lengths, within(1e-6));
          case DOT -> assertThat(distance).isCloseTo(-ab, within(1e-6 * lengths));
        }
        assertThat(new VectorDistance(metric, b).to(a)).isEqualTo(distance);
        if (metric != VectorMetric.DOT) {
          assertThat(new VectorDistance(metric, a).to(a)).isZero();
        }
      }
    }
  }

  private static BigDecimal product(byte[] a, byte[] b) {
    float[] x = FloatVectors.decode(a);
    float[] y = FloatVectors.decode(b);
    BigDecimal sum = BigDecimal.ZERO;
    for (int i = 0; i < x.length; i++) {
      sum = sum.add(new BigDecimal((double) x[i] * y[i]), MathContext.DECIMAL128);
    }
    return sum;
  }

  @ParameterizedTest
  @EnumSource
  void anInvalidComponentGivesNoFiniteDistance(VectorMetric metric) {
    for (float invalid : new float[] {Float.NaN, Float.POSITIVE_INFINITY}) {
      for (float other : new float[] {0, 1, invalid}) {
        byte[] a = FloatVectors.encode(new float[] {invalid, 0});
        byte[] b = FloatVectors.encode(new float[] {other, 0});
        assertThat(Double.isFinite(new VectorDistance(metric, a).to(b))).isFalse();
      }
    }
  }

  /** With two deviations, a normal error exceeds the margin in 2.3% of all cases. */
  @ParameterizedTest
  @EnumSource
  void estimatesHaveNoBiasAndRarelyExceedTheirMargin(VectorMetric metric) {
    for (int dimensions : new int[] {3, 64, 384, 450}) {
      for (double center : new double[] {0, metric == VectorMetric.DOT ? 1 : 100}) {
        VectorOptions options = options(metric, dimensions, center);
        int above = 0;
        int aboveMargin = 0;
        for (int i = 0; i < 1000; i++) {
          byte[] query = vector(dimensions, center, 1);
          byte[] row = vector(dimensions, center, 1);
          byte[] key = VectorKeys.encode(row, options);
          float[] point = VectorKeys.point(query, metric);
          double cost = CellEstimator.costOf(new VectorDistance(metric, query).to(row), metric);
          int cell = VectorKeys.cell(key);
          long[] code = new long[key.length / Long.BYTES];
          ByteBuffer.wrap(key)
              .position(VectorKeys.CELL_BYTES)
              .order(ByteOrder.LITTLE_ENDIAN)
              .asLongBuffer()
              .get(code);
          above += new CellEstimator(options, point, cell, 0).leastCost(code) > cost ? 1 : 0;
          aboveMargin += new CellEstimator(options, point, cell, 2).leastCost(code) > cost ? 1 : 0;
        }
        assertThat(above).as("%d dimensions around %s", dimensions, center).isBetween(400, 600);
        assertThat(aboveMargin).as("%d dimensions around %s", dimensions, center).isLessThan(60);
      }
    }
  }
}
