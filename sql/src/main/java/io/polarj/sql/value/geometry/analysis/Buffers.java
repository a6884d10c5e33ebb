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
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Envelope;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.Polygon;

/** The area within a distance of a shape. On the ellipsoid, the shape must be a point. */
@NullMarked
public record Buffers(double distance, BufferStyle style, Budget budget) {
  static final int BYTES_PER_VERTEX = 500;

  public Geometry around(Shape shape) {
    if (shape.system() instanceof ReferenceSystem.Geographic system) {
      return geodesicCircle(shape.geometry().getCoordinate(), system);
    }
    List<Geometry> areas = new ArrayList<>();
    PlanarBuffer planar = new PlanarBuffer(Math.abs(distance), style, budget);
    for (Geometry part : shape.parts()) {
      Envelope extent = part.getEnvelopeInternal();
      if (distance < 0) {
        areas.addAll(part instanceof Polygon polygon ? planar.inside(polygon) : List.of());
      } else if (extent.getWidth() > 0 || extent.getHeight() > 0) {
        areas.addAll(planar.around(part));
      } else {
        areas.add(aroundPoint(part.getCoordinate()));
      }
    }
    return new Assembly(new Plane(budget)).of(new PlanarUnion(budget).of(areas));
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
}
