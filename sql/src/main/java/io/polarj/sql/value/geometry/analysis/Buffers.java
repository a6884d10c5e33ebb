package io.polarj.sql.value.geometry.analysis;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.value.geometry.Geometries;
import io.polarj.sql.value.geometry.srs.ReferenceSystem;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import net.sf.geographiclib.GeodesicData;
import org.jspecify.annotations.NullMarked;
import org.locationtech.jts.algorithm.Angle;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.CoordinateArrays;
import org.locationtech.jts.geom.Envelope;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.LineString;
import org.locationtech.jts.geom.Polygon;
import org.locationtech.jts.noding.SegmentString;
import org.locationtech.jts.operation.buffer.BufferCurveSetBuilder;
import org.locationtech.jts.operation.buffer.BufferOp;
import org.locationtech.jts.operation.buffer.BufferParameters;

/** The area within a distance of a shape. On the ellipsoid, the shape must be a point. */
@NullMarked
public record Buffers(double distance, BufferStyle style, Budget budget) {
  private static final int BYTES_PER_VERTEX = 500;

  public Geometry around(Shape shape) {
    if (shape.system() instanceof ReferenceSystem.Geographic system) {
      return geodesicCircle(shape.geometry().getCoordinate(), system);
    }
    List<Geometry> areas = new ArrayList<>();
    List<Geometry> others = new ArrayList<>();
    for (Geometry part : shape.parts()) {
      Envelope extent = part.getEnvelopeInternal();
      if (extent.getWidth() > 0 || extent.getHeight() > 0) {
        others.add(part);
      } else if (distance > 0) {
        areas.add(aroundPoint(part.getCoordinate()));
      }
    }
    if (!others.isEmpty()) {
      areas.add(offset(others));
    }
    return new Assembly(new Plane(budget))
        .of(
            areas.size() == 1
                ? Geometries.parts(areas.getFirst())
                : new PlanarOverlay(budget).union(areas));
  }

  private Polygon geodesicCircle(Coordinate centre, ReferenceSystem.Geographic system) {
    if (distance >= system.ellipsoid().EquatorialRadius() * 1.56) {
      throw SqlError.NOT_SUPPORTED_YET.with("a polygon larger than a hemisphere");
    }
    Coordinate from = Arc.inDegrees(centre, system);
    return circle(angle -> {
      GeodesicData to =
          system.ellipsoid().Direct(from.y, from.x, 180 - Math.toDegrees(angle), distance);
      return Arc.fromDegrees(new Coordinate(to.lon2, to.lat2), system);
    });
  }

  private Geometry aroundPoint(Coordinate centre) {
    if (style.point().kind() == BufferStyle.Kind.POINT_SQUARE) {
      Envelope square = new Envelope(centre);
      square.expandBy(distance);
      return Geometries.rectangle(square);
    }
    return circle(angle ->
        new Coordinate(
            centre.x + distance * Math.cos(angle), centre.y + distance * Math.sin(angle)));
  }

  private Polygon circle(Function<Double, Coordinate> atAngle) {
    int count = Math.max(3, (int) style.point().value());
    budget.reserve((long) BYTES_PER_VERTEX * count);
    Coordinate[] ring = new Coordinate[count + 1];
    Arrays.setAll(ring, i -> atAngle.apply(2 * Math.PI * (i % count) / count));
    return Geometries.FACTORY.createPolygon(ring);
  }

  private Geometry offset(List<Geometry> parts) {
    Geometry geometry = Geometries.FACTORY.buildGeometry(parts);
    BufferParameters parameters = parameters(parts.stream().anyMatch(LineString.class::isInstance));
    double arcVertices = quarterTurns(parts) * parameters.getQuadrantSegments();
    budget.reserve(BYTES_PER_VERTEX * (2L * geometry.getNumPoints() + (long) arcVertices));
    // The work is in the crossings of the raw offset curves.
    List<Geometry> curves = new ArrayList<>();
    for (Object curve :
        new BufferCurveSetBuilder(geometry, distance, geometry.getPrecisionModel(), parameters)
            .getCurves()) {
      curves.add(Geometries.FACTORY.createLineString(((SegmentString) curve).getCoordinates()));
    }
    if (!curves.isEmpty()) {
      PlanarWork.admit(new PlanarIndex(curves, false), budget);
    }
    return BufferOp.bufferOp(geometry, distance, parameters);
  }

  /** JTS has one resolution for ends and corners, in quarter circles, so the finer one applies. */
  private BufferParameters parameters(boolean hasEnds) {
    boolean roundEnds = style.end().kind() == BufferStyle.Kind.END_ROUND;
    boolean roundJoins = style.join().kind() == BufferStyle.Kind.JOIN_ROUND;
    double points =
        Math.max(
            roundEnds && hasEnds ? style.end().value() : 1, roundJoins ? style.join().value() : 1);
    return new BufferParameters(
        (int) Math.ceil(points / 4),
        roundEnds ? BufferParameters.CAP_ROUND : BufferParameters.CAP_FLAT,
        roundJoins ? BufferParameters.JOIN_ROUND : BufferParameters.JOIN_MITRE,
        Math.max(1, style.join().value()));
  }

  private static double quarterTurns(List<Geometry> parts) {
    double radians = 0;
    for (Geometry part : parts) {
      for (Coordinate[] vertices : Geometries.paths(part)) {
        Coordinate[] path = CoordinateArrays.removeRepeatedPoints(vertices);
        radians += 2 * Math.PI;
        for (int i = 2; i < path.length; i++) {
          radians += Math.PI - Angle.angleBetween(path[i - 2], path[i - 1], path[i]);
        }
      }
    }
    return radians / (Math.PI / 2);
  }
}
