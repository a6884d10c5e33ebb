package io.polarj.engine.schema;

import org.jspecify.annotations.NullMarked;

/**
 * The properties of a VECTOR index.
 *
 * @param centroids set by the engine when it builds the index
 */
@NullMarked
public record VectorOptions(VectorMetric metric, Centroids centroids) {
  public static final VectorOptions DEFAULT = of(VectorMetric.EUCLIDEAN);

  public static VectorOptions of(VectorMetric metric) {
    return new VectorOptions(metric, Centroids.NONE);
  }
}
