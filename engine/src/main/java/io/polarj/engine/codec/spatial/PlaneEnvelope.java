package io.polarj.engine.codec.spatial;

import org.jspecify.annotations.NullMarked;

/** The envelope of a value with Cartesian coordinates. */
@NullMarked
record PlaneEnvelope(Box box) implements Envelope {
  /** Relative to the coordinates and the distance. */
  private static final double MARGIN = 1e-12;

  /** The square of a smaller distance can underflow to 0. */
  private static final double MIN_MARGIN = 1e-150;

  static Envelope of(byte[] value) {
    Extremes extremes = new Extremes();
    if (!Vertices.visit(value, (x, y, _) -> extremes.add(x, y))) {
      return Special.UNKNOWN;
    }
    return extremes.isEmpty() ? Special.EMPTY : new PlaneEnvelope(extremes.box());
  }

  @Override
  public Envelope grown(double distance) {
    double reach = distance + MARGIN * distance + MARGIN * box.magnitude() + MIN_MARGIN;
    return new PlaneEnvelope(box.grown(reach, reach));
  }
}
