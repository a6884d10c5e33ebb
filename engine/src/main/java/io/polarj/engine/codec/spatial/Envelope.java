package io.polarj.engine.codec.spatial;

import io.polarj.engine.schema.CellGrid;
import org.jspecify.annotations.NullMarked;

/** A region that contains a geometry value and its minimum bounding rectangle. Immutable. */
@NullMarked
public sealed interface Envelope permits Envelope.Special, PlaneEnvelope, GlobeEnvelope {
  /** The envelopes that have no position. */
  enum Special implements Envelope {
    /** Of an empty collection. */
    EMPTY,
    /** Of a value that is malformed, or has coordinates outside their range. */
    UNKNOWN;

    @Override
    public Envelope grown(double distance) {
      return this;
    }
  }

  /** The envelope of a value in MySQL's form, a 4-byte SRID followed by WKB. */
  static Envelope of(byte[] value, CellGrid grid) {
    return switch (grid) {
      case PLANE -> PlaneEnvelope.of(value);
      case DEGREES -> GlobeEnvelope.of(value, 1);
      case GRADS -> GlobeEnvelope.of(value, 0.9);
      case NONE -> throw new IllegalArgumentException("an index without a grid has no cells");
    };
  }

  /**
   * A region for a search. It contains all points within the distance, and a margin for rounding
   * errors. On the globe, the distance is an arc in degrees.
   */
  Envelope grown(double distance);
}
