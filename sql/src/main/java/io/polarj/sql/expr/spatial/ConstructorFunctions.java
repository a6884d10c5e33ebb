package io.polarj.sql.expr.spatial;

import static io.polarj.sql.expr.spatial.SpatialFunctions.GEOMETRY;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.convert.Coercion;
import io.polarj.sql.expr.function.CallCompiler;
import io.polarj.sql.expr.function.FunctionRegistry;
import io.polarj.sql.value.geometry.Geometries;
import io.polarj.sql.value.geometry.GeometryType;
import io.polarj.sql.value.geometry.analysis.Shape;
import io.polarj.sql.value.geometry.srs.ReferenceSystem;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.NullMarked;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Envelope;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.Point;

/** Functions that build a geometry from its members. As in MySQL, the result has SRID 0. */
@NullMarked
final class ConstructorFunctions {
  private ConstructorFunctions() {}

  static void register() {
    CallCompiler.define(
        "POINT",
        FunctionRegistry.always(GeometryType.POINT.columnType()),
        List.of(Coercion.DOUBLE, Coercion.DOUBLE),
        (a, _) -> Geometries.encode(Geometries.point((Double) a[0], (Double) a[1]), 0));
    define("LINESTRING", GeometryType.LINESTRING, GeometryType.POINT);
    define("POLYGON", GeometryType.POLYGON, GeometryType.LINESTRING);
    define("MULTIPOINT", GeometryType.MULTIPOINT, GeometryType.POINT);
    define("MULTILINESTRING", GeometryType.MULTILINESTRING, GeometryType.LINESTRING);
    define("MULTIPOLYGON", GeometryType.MULTIPOLYGON, GeometryType.POLYGON);
    define("GEOMCOLLECTION", GeometryType.GEOMCOLLECTION, GeometryType.GEOMETRY);
    define("GEOMETRYCOLLECTION", GeometryType.GEOMCOLLECTION, GeometryType.GEOMETRY);
    SpatialFunctions.define(
        "ST_MAKEENVELOPE", GEOMETRY, SpatialFunctions.TWO, ConstructorFunctions::envelope);
  }

  private static void define(String name, GeometryType type, GeometryType memberType) {
    CallCompiler compiler =
        SpatialFunctions.compiler(
            name, SpatialFunctions.ONE, call -> build(call, type, memberType));
    CallCompiler checked =
        (rex, operands) -> {
          rex.getOperands().forEach(ConstructorFunctions::refuseScalar);
          return compiler.compile(rex, operands);
        };
    int required = type == GeometryType.GEOMCOLLECTION ? 0 : 1;
    FunctionRegistry.strict(
        name, required, -1, FunctionRegistry.always(type.columnType()), checked);
  }

  private static void refuseScalar(RexNode operand) {
    if (operand instanceof RexLiteral literal && literal.getValue2() instanceof Number number) {
      throw SqlError.ILLEGAL_VALUE_FOR_TYPE.with("non geometric", number);
    }
  }

  private static byte[] build(SpatialCall call, GeometryType type, GeometryType memberType) {
    List<Geometry> members = IntStream.range(0, call.count()).mapToObj(call::geometry).toList();
    if (!members.stream().map(Geometries::type).allMatch(memberType::includes)) {
      throw call.wrongArguments();
    }
    Geometry geometry =
        switch (type) {
          case LINESTRING ->
              Geometries.FACTORY.createLineString(
                  members.stream().map(Geometry::getCoordinate).toArray(Coordinate[]::new));
          case POLYGON ->
              Geometries.polygon(members.stream().map(Geometry::getCoordinates).toList());
          default -> Geometries.collection(type, members);
        };
    return Geometries.encodeChecked(geometry, 0, call.function());
  }

  private static byte[] envelope(SpatialCall call) {
    Shape a = call.shape(0);
    Shape b = call.secondShape(a);
    if (!(a.geometry() instanceof Point first && b.geometry() instanceof Point second)) {
      throw call.wrongArguments();
    }
    if (a.system() instanceof ReferenceSystem.Geographic) {
      throw call.notImplemented(a, b);
    }
    Envelope corners = new Envelope(first.getCoordinate(), second.getCoordinate());
    return Geometries.encode(Geometries.rectangle(corners), 0);
  }
}
