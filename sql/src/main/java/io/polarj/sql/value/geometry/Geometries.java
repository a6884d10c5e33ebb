package io.polarj.sql.value.geometry;

import io.polarj.engine.schema.ColumnDef;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Envelope;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.GeometryCollection;
import org.locationtech.jts.geom.GeometryFactory;
import org.locationtech.jts.geom.GeometryFilter;
import org.locationtech.jts.geom.LineString;
import org.locationtech.jts.geom.LinearRing;
import org.locationtech.jts.geom.MultiLineString;
import org.locationtech.jts.geom.MultiPoint;
import org.locationtech.jts.geom.MultiPolygon;
import org.locationtech.jts.geom.Point;
import org.locationtech.jts.geom.Polygon;
import org.locationtech.jts.io.ByteOrderValues;
import org.locationtech.jts.io.ParseException;
import org.locationtech.jts.io.WKBReader;
import org.locationtech.jts.io.WKBWriter;

/**
 * MySQL's form of a geometry value: a little-endian SRID followed by WKB. Parameters named {@code
 * function} are for error messages.
 */
public final class Geometries {
  public static final GeometryFactory FACTORY = new GeometryFactory();

  /** The size of a point's value. */
  public static final int POINT_BYTES = 25;

  private static final int SRID_BYTES = Integer.BYTES;

  private Geometries() {}

  /** Checks that a value fits a geometry column. Neither IGNORE nor sql_mode relaxes this. */
  public static byte[] forColumn(byte[] value, ColumnDef column) {
    if (!isValid(value, GeometryType.of(column.type()))) {
      throw SqlError.CANT_CREATE_GEOMETRY_OBJECT.with();
    }
    Long required = GeometryType.srid(column.type());
    long actual = Integer.toUnsignedLong(srid(value));
    if (required != null && required != actual) {
      throw SqlError.WRONG_SRID_FOR_COLUMN.with(column.name(), actual, required);
    }
    return value;
  }

  /** Whether the bytes are a geometry value with this SRID. */
  public static boolean isValid(byte[] value, int srid) {
    return isValid(value, GeometryType.GEOMETRY) && srid(value) == srid;
  }

  private static boolean isValid(byte[] value, GeometryType type) {
    return value.length > SRID_BYTES
        && WkbCheck.isValid(ByteBuffer.wrap(value).position(SRID_BYTES), type);
  }

  public static boolean isValid(byte[] value) {
    return isValid(value, GeometryType.GEOMETRY);
  }

  private static int srid(byte[] value) {
    return ByteBuffer.wrap(value).order(ByteOrder.LITTLE_ENDIAN).getInt();
  }

  public static Geometry decode(byte[] value, String function) {
    Geometry geometry = decodePoint(value);
    if (geometry == null) {
      int start = Math.min(SRID_BYTES, value.length);
      geometry = fromWkb(Arrays.copyOfRange(value, start, value.length), function);
    }
    geometry.setSRID(srid(value));
    return geometry;
  }

  /** The fast path for a well-formed little-endian point. Returns null for any other value. */
  private static Geometry decodePoint(byte[] value) {
    ByteBuffer in = ByteBuffer.wrap(value).order(ByteOrder.LITTLE_ENDIAN);
    if (value.length != POINT_BYTES || in.position(SRID_BYTES).get() != 1 || in.getInt() != 1) {
      return null;
    }
    double x = in.getDouble();
    double y = in.getDouble();
    return Double.isFinite(x) && Double.isFinite(y) ? point(x, y) : null;
  }

  public static byte[] encode(Geometry geometry, int srid) {
    byte[] wkb = toWkb(geometry);
    return ByteBuffer.allocate(SRID_BYTES + wkb.length)
        .order(ByteOrder.LITTLE_ENDIAN)
        .putInt(srid)
        .put(wkb)
        .array();
  }

  /** Fails if the geometry is not well-formed, for example because a coordinate is infinite. */
  public static byte[] encodeChecked(Geometry geometry, int srid, String function) {
    byte[] value = encode(geometry, srid);
    if (!isValid(value, GeometryType.GEOMETRY)) {
      throw SqlError.GIS_INVALID_DATA.with(function);
    }
    return value;
  }

  public static Geometry fromWkb(byte[] wkb, String function) {
    if (!WkbCheck.isValid(ByteBuffer.wrap(wkb), GeometryType.GEOMETRY)) {
      throw SqlError.GIS_INVALID_DATA.with(function);
    }
    try {
      return new WKBReader(FACTORY).read(wkb);
    } catch (ParseException e) {
      throw invalid(function, e);
    }
  }

  public static byte[] toWkb(Geometry geometry) {
    return new WKBWriter(2, ByteOrderValues.LITTLE_ENDIAN).write(geometry);
  }

  public static GeometryType type(Geometry geometry) {
    return switch (geometry) {
      case Point _ -> GeometryType.POINT;
      case LineString _ -> GeometryType.LINESTRING;
      case Polygon _ -> GeometryType.POLYGON;
      case MultiPoint _ -> GeometryType.MULTIPOINT;
      case MultiLineString _ -> GeometryType.MULTILINESTRING;
      case MultiPolygon _ -> GeometryType.MULTIPOLYGON;
      default -> GeometryType.GEOMCOLLECTION;
    };
  }

  public static Point point(double x, double y) {
    return FACTORY.createPoint(new Coordinate(x, y));
  }

  /** The first ring is the shell. */
  public static Polygon polygon(List<Coordinate[]> rings) {
    return FACTORY.createPolygon(
        FACTORY.createLinearRing(rings.getFirst()),
        rings.stream().skip(1).map(FACTORY::createLinearRing).toArray(LinearRing[]::new));
  }

  /** A counter-clockwise polygon, or a line or point if the envelope has no area. */
  public static Geometry rectangle(Envelope envelope) {
    Geometry shape = FACTORY.toGeometry(envelope);
    return shape instanceof Polygon ? shape.reverse() : shape;
  }

  /** The members must fit the type. */
  public static Geometry collection(GeometryType type, List<Geometry> members) {
    return switch (type) {
      case MULTIPOINT -> FACTORY.createMultiPoint(GeometryFactory.toPointArray(members));
      case MULTILINESTRING ->
          FACTORY.createMultiLineString(GeometryFactory.toLineStringArray(members));
      case MULTIPOLYGON -> FACTORY.createMultiPolygon(GeometryFactory.toPolygonArray(members));
      default -> FACTORY.createGeometryCollection(GeometryFactory.toGeometryArray(members));
    };
  }

  /** The direct members of a collection, or the geometry itself. */
  public static List<Geometry> members(Geometry geometry) {
    return IntStream.range(0, geometry.getNumGeometries())
        .mapToObj(geometry::getGeometryN)
        .toList();
  }

  /** The points, lines and polygons of a geometry, without the collections around them. */
  public static List<Geometry> parts(Geometry geometry) {
    List<Geometry> parts = new ArrayList<>(geometry.getNumGeometries());
    geometry.apply(
        (GeometryFilter)
            member -> {
              if (!(member instanceof GeometryCollection) && !member.isEmpty()) {
                parts.add(member);
              }
            });
    return parts;
  }

  /** The vertices of a point or a line, or those of each ring of a polygon, the shell first. */
  public static List<Coordinate[]> paths(Geometry part) {
    List<Coordinate[]> paths = new ArrayList<>();
    if (part instanceof Polygon polygon) {
      paths.add(polygon.getExteriorRing().getCoordinates());
      for (int i = 0; i < polygon.getNumInteriorRing(); i++) {
        paths.add(polygon.getInteriorRingN(i).getCoordinates());
      }
    } else {
      paths.add(part.getCoordinates());
    }
    return paths;
  }

  /** Exchanges x and y in place. */
  public static void swapAxes(Geometry geometry) {
    geometry.apply((Coordinate point) -> {
      double x = point.x;
      point.x = point.y;
      point.y = x;
    });
  }

  public static SqlException invalid(String function, Exception cause) {
    return new SqlException(
        SqlError.GIS_INVALID_DATA, SqlError.GIS_INVALID_DATA.with(function).getMessage(), cause);
  }
}
