package io.polarj.engine.schema;

import org.jspecify.annotations.NullMarked;

/**
 * How a SPATIAL index interprets the coordinates of its column. The dictionary stores the ordinal,
 * so the keys do not depend on a release's list of reference systems.
 */
@NullMarked
public enum CellGrid {
  /** The index has no entries, and no query may use it. Other kinds of index also have this. */
  NONE,
  /** Cartesian coordinates, with straight edges. */
  PLANE,
  /** Longitude and latitude in degrees, with geodesic edges. */
  DEGREES,
  /** Longitude and latitude in grads, with geodesic edges. */
  GRADS
}
