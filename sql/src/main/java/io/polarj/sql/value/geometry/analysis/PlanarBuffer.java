package io.polarj.sql.value.geometry.analysis;

import io.polarj.sql.value.geometry.Geometries;
import io.polarj.sql.value.geometry.srs.ReferenceSystem;
import io.polarj.sql.value.geometry.srs.ReferenceSystems;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.locationtech.jts.algorithm.Angle;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.CoordinateArrays;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.LineString;
import org.locationtech.jts.geom.Polygon;
import org.locationtech.jts.noding.SegmentString;
import org.locationtech.jts.operation.buffer.BufferCurveSetBuilder;
import org.locationtech.jts.operation.buffer.BufferOp;
import org.locationtech.jts.operation.buffer.BufferParameters;

/**
 * Buffers of Cartesian lines and polygons, as areas whose union is the result.
 *
 * <p>JTS intersects a shape's offset curve with itself. KILL cannot interrupt that, and for a ring
 * that lies entirely within the distance of some point, the result has a false hole there. An open
 * line with round ends has no such fault. So a closed line is opened, a line that would take long
 * is halved, and such a polygon gains or loses the buffers of its rings.
 */
@NullMarked
record PlanarBuffer(double distance, BufferStyle style, Budget budget) {
  /** The most vertices of an offset curve that JTS gets at once, unless it is of one corner. */
  private static final int MAX_VERTICES = 20_000;

  private static final double MIN_MITER_RADIANS = 1e-9;

  /** JTS drops vertices by this share of the distance. Its default of 1% can add up to 5%. */
  private static final double SIMPLIFICATION = 0.002;

  List<Geometry> around(Geometry part) {
    if (part instanceof LineString line && !line.isClosed()) {
      return alongLine(withoutRepeats(line.getCoordinates()), style.end());
    }
    if (part instanceof Polygon && isBrief(part, distance, parameters(null))) {
      return List.of(BufferOp.bufferOp(part, distance, parameters(null)));
    }
    List<Geometry> areas = alongRings(part);
    if (part instanceof Polygon) {
      areas.add(part);
    }
    return areas;
  }

  List<Geometry> inside(Polygon polygon) {
    if (isBrief(polygon, -distance, parameters(null))) {
      return List.of(BufferOp.bufferOp(polygon, -distance, parameters(null)));
    }
    Geometry margin =
        Geometries.FACTORY.buildGeometry(new PlanarUnion(budget).of(alongRings(polygon)));
    ReferenceSystem plane = ReferenceSystems.get(0);
    return new PlanarOverlay(budget)
        .apply(SetOperation.DIFFERENCE, new Shape(polygon, plane), new Shape(margin, plane));
  }

  /** Repeating a ring's first edge opens it, and gives its first vertex a corner. */
  private List<Geometry> alongRings(Geometry part) {
    List<Geometry> areas = new ArrayList<>();
    for (Coordinate[] vertices : Geometries.paths(part)) {
      List<Coordinate> path = new ArrayList<>(withoutRepeats(vertices));
      path.add(path.get(1 % path.size()));
      areas.addAll(alongLine(path, null));
    }
    return areas;
  }

  /**
   * JTS cuts off a miter at the vertex where a line turns straight back, so that becomes an end.
   */
  private List<Geometry> alongLine(List<Coordinate> path, BufferStyle.@Nullable Strategy end) {
    List<Geometry> areas = new ArrayList<>();
    int start = 0;
    for (int i = 1;
        i < path.size() - 1 && style.join().kind() == BufferStyle.Kind.JOIN_MITER;
        i++) {
      if (Angle.angleBetween(path.get(i - 1), path.get(i), path.get(i + 1)) < MIN_MITER_RADIANS) {
        areas.addAll(alongPath(path.subList(start, i + 1), end));
        start = i;
      }
    }
    areas.addAll(alongPath(path.subList(start, path.size()), end));
    return areas;
  }

  /** The halves of a path share an edge, so that each corner is inside one of them. */
  private List<Geometry> alongPath(List<Coordinate> path, BufferStyle.@Nullable Strategy end) {
    LineString line = Geometries.FACTORY.createLineString(path.toArray(Coordinate[]::new));
    BufferParameters parameters = parameters(end);
    boolean flat = parameters.getEndCapStyle() == BufferParameters.CAP_FLAT;
    if (path.size() > 3
        && (line.isClosed()
            || (flat && bendsNearEnd(path))
            || !isBrief(line, distance, parameters))) {
      int middle = (path.size() - 1) / 2;
      List<Geometry> areas = new ArrayList<>(alongPath(path.subList(0, middle + 2), end));
      areas.addAll(alongPath(path.subList(middle, path.size()), end));
      return areas;
    }
    List<Geometry> areas = new ArrayList<>(List.of(BufferOp.bufferOp(line, distance, parameters)));
    budget.reserve((long) Buffers.BYTES_PER_VERTEX * areas.getFirst().getNumPoints());
    if (flat && bendsNearEnd(path)) {
      areas.addAll(alongPath(path.subList(0, 2), end));
      areas.addAll(alongPath(path.subList(1, 3), end));
    }
    return areas;
  }

  /** JTS leaves out areas that are within the distance of both a corner and a flat end. */
  private boolean bendsNearEnd(List<Coordinate> path) {
    budget.steps(path.size());
    return path.subList(1, path.size() - 1).stream()
        .anyMatch(corner ->
            Math.min(corner.distance(path.getFirst()), corner.distance(path.getLast()))
                < 2 * distance);
  }

  private static List<Coordinate> withoutRepeats(Coordinate[] vertices) {
    return List.of(CoordinateArrays.removeRepeatedPoints(vertices));
  }

  /** The work is in the crossings of the raw offset curves. */
  private boolean isBrief(Geometry part, double offset, BufferParameters parameters) {
    double vertices = 2.0 * part.getNumPoints();
    if (vertices > MAX_VERTICES
        || vertices + quarterTurns(part) * parameters.getQuadrantSegments() > MAX_VERTICES) {
      return false;
    }
    budget.steps(part.getNumPoints());
    List<Geometry> curves = new ArrayList<>();
    for (Object curve :
        new BufferCurveSetBuilder(part, offset, part.getPrecisionModel(), parameters).getCurves()) {
      curves.add(Geometries.FACTORY.createLineString(((SegmentString) curve).getCoordinates()));
    }
    return curves.isEmpty() || PlanarWork.isBrief(new PlanarIndex(curves, false), budget);
  }

  /**
   * JTS has one resolution for ends and corners, in quarter circles, so the finer one applies. The
   * ends of an opened ring are round, and lie within the buffer of its corners.
   */
  private BufferParameters parameters(BufferStyle.@Nullable Strategy end) {
    boolean flat = end != null && end.kind() == BufferStyle.Kind.END_FLAT;
    boolean roundJoins = style.join().kind() == BufferStyle.Kind.JOIN_ROUND;
    double corners =
        roundJoins ? style.join().value() : end == null ? BufferStyle.DEFAULT.end().value() : 1;
    double points = Math.max(end == null || flat ? 1 : end.value(), corners);
    BufferParameters parameters =
        new BufferParameters(
            (int) Math.ceil(points / 4),
            flat ? BufferParameters.CAP_FLAT : BufferParameters.CAP_ROUND,
            roundJoins ? BufferParameters.JOIN_ROUND : BufferParameters.JOIN_MITRE,
            Math.max(1, style.join().value()));
    parameters.setSimplifyFactor(SIMPLIFICATION);
    return parameters;
  }

  private static double quarterTurns(Geometry part) {
    double radians = 0;
    for (Coordinate[] vertices : Geometries.paths(part)) {
      Coordinate[] path = CoordinateArrays.removeRepeatedPoints(vertices);
      radians += 2 * Math.PI;
      for (int i = 2; i < path.length; i++) {
        radians += Math.PI - Angle.angleBetween(path[i - 2], path[i - 1], path[i]);
      }
    }
    return radians / (Math.PI / 2);
  }
}
