package io.polarj.sql.value.geometry;

import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import java.util.List;

/** The geometry types, in the order of their WKB codes. */
public enum GeometryType {
  GEOMETRY(0),
  POINT(1),
  LINESTRING(2),
  POLYGON(3),
  MULTIPOINT(4),
  MULTILINESTRING(5),
  MULTIPOLYGON(6),
  GEOMCOLLECTION(7);

  private static final int ANY_SRID = -1;

  private final int code;

  GeometryType(int code) {
    this.code = code;
  }

  /** Returns null for an unknown code. */
  static GeometryType ofCode(int code) {
    return code >= 0 && code <= GEOMCOLLECTION.code ? values()[code] : null;
  }

  public static GeometryType of(ColumnType type) {
    return ofCode(type.length());
  }

  public static GeometryType named(String name) {
    return name.equals("GEOMETRYCOLLECTION") ? GEOMCOLLECTION : valueOf(name);
  }

  /** The SRID attribute of a column of any type, or null. */
  public static Long srid(ColumnType type) {
    return type.kind() == TypeKind.GEOMETRY && type.scale() != ANY_SRID
        ? Long.valueOf(type.scale())
        : null;
  }

  public ColumnType columnType() {
    return columnType(ANY_SRID);
  }

  public ColumnType columnType(int srid) {
    return new ColumnType(TypeKind.GEOMETRY, false, code, srid, Collation.BINARY, List.of());
  }

  /** Whether a value of the other type is also of this type. */
  public boolean includes(GeometryType other) {
    return this == other
        || this == GEOMETRY
        || (this == GEOMCOLLECTION && other.code >= MULTIPOINT.code);
  }
}
