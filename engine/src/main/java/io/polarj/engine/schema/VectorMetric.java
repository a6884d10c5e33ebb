package io.polarj.engine.schema;

import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** A distance between vectors. A lower value means nearer. The dictionary stores the name. */
@NullMarked
public enum VectorMetric {
  EUCLIDEAN,

  /** One minus the cosine of the angle. The distance from a zero vector is 1. */
  COSINE,

  /** The negated inner product. */
  DOT;

  /** Ignores case. */
  public static Optional<VectorMetric> find(String name) {
    return Arrays.stream(values()).filter(each -> each.name().equalsIgnoreCase(name)).findFirst();
  }
}
