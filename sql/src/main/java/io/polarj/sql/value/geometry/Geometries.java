package io.polarj.sql.value.geometry;

import io.polarj.engine.schema.ColumnDef;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Locale;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.io.ByteOrderValues;
import org.locationtech.jts.io.ParseException;
import org.locationtech.jts.io.WKBReader;
import org.locationtech.jts.io.WKBWriter;

/**
 * MySQL's form of a geometry value: a little-endian SRID followed by WKB. Parameters named {@code
 * function} are for error messages.
 */
public final class Geometries {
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

  private static boolean isValid(byte[] value, GeometryType type) {
    return value.length > SRID_BYTES
        && WkbCheck.isValid(ByteBuffer.wrap(value).position(SRID_BYTES), type);
  }

  private static int srid(byte[] value) {
    return ByteBuffer.wrap(value).order(ByteOrder.LITTLE_ENDIAN).getInt();
  }

  public static Geometry decode(byte[] value, String function) {
    Geometry geometry =
        fromWkb(
            Arrays.copyOfRange(value, Math.min(SRID_BYTES, value.length), value.length), function);
    geometry.setSRID(srid(value));
    return geometry;
  }

  public static byte[] encode(Geometry geometry) {
    byte[] wkb = toWkb(geometry);
    return ByteBuffer.allocate(SRID_BYTES + wkb.length)
        .order(ByteOrder.LITTLE_ENDIAN)
        .putInt(geometry.getSRID())
        .put(wkb)
        .array();
  }

  public static Geometry fromWkb(byte[] wkb, String function) {
    if (!WkbCheck.isValid(ByteBuffer.wrap(wkb), GeometryType.GEOMETRY)) {
      throw SqlError.GIS_INVALID_DATA.with(function);
    }
    try {
      return new WKBReader().read(wkb);
    } catch (ParseException e) {
      throw invalid(function, e);
    }
  }

  public static byte[] toWkb(Geometry geometry) {
    return new WKBWriter(2, ByteOrderValues.LITTLE_ENDIAN).write(geometry);
  }

  public static GeometryType type(Geometry geometry) {
    return GeometryType.named(geometry.getGeometryType().toUpperCase(Locale.ROOT));
  }

  static SqlException invalid(String function, Exception cause) {
    return new SqlException(
        SqlError.GIS_INVALID_DATA, SqlError.GIS_INVALID_DATA.with(function).getMessage(), cause);
  }
}
