package io.polarj.sql.expr.aggregate;

import io.polarj.sql.error.SpatialError;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.Values;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.value.geometry.Geometries;
import io.polarj.sql.value.geometry.GeometryType;
import io.polarj.sql.value.geometry.srs.ReferenceSystems;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.LineString;
import org.locationtech.jts.geom.Point;
import org.locationtech.jts.geom.Polygon;

/** ST_Collect. Values of one simple type form its multi-geometry, and others a collection. */
@NullMarked
final class GeometryAggregate implements Accumulator {
  private static final String FUNCTION = "st_collect";

  /** The objects of a decoded geometry and its share of the result, per byte of WKB. */
  private static final long MEMORY_FACTOR = 12;

  private final List<Geometry> members = new ArrayList<>();
  private @Nullable Allocation allocation;

  @Override
  public void add(Object[] arguments, EvalContext context) {
    if (arguments[0] == null) {
      return;
    }
    byte[] value = Values.toBytes(arguments[0]);
    if (allocation == null) {
      allocation = context.memory().allocateBuffer();
    }
    allocation.add(MEMORY_FACTOR * value.length);
    Geometry member = Geometries.decode(value, FUNCTION);
    int srid = ReferenceSystems.get(member.getSRID()).srid();
    if (!members.isEmpty() && members.getFirst().getSRID() != srid) {
      throw SpatialError.DIFFERENT_SRIDS_IN_GROUP.with(
          FUNCTION, members.getFirst().getSRID(), srid);
    }
    members.add(member);
  }

  @Override
  public @Nullable Object result(EvalContext context) {
    if (members.isEmpty()) {
      return null;
    }
    context.checkInterrupted();
    Geometry collected = Geometries.collection(commonType(), members);
    return Geometries.encodeChecked(collected, members.getFirst().getSRID(), FUNCTION);
  }

  private GeometryType commonType() {
    GeometryType type = multiType(members.getFirst());
    return members.stream().allMatch(member -> multiType(member) == type)
        ? type
        : GeometryType.GEOMCOLLECTION;
  }

  private static GeometryType multiType(Geometry member) {
    return switch (member) {
      case Point _ -> GeometryType.MULTIPOINT;
      case LineString _ -> GeometryType.MULTILINESTRING;
      case Polygon _ -> GeometryType.MULTIPOLYGON;
      default -> GeometryType.GEOMCOLLECTION;
    };
  }

  @Override
  public void release() {
    if (allocation != null) {
      allocation.close();
    }
    members.clear();
  }
}
