package io.polarj.sql.plan.range;

import io.polarj.engine.api.KeyRange;
import io.polarj.engine.codec.spatial.CellSearch;
import io.polarj.engine.codec.spatial.Envelope;
import io.polarj.engine.schema.CellGrid;
import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.operator.KeyPlan;
import io.polarj.sql.value.geometry.Geometries;
import io.polarj.sql.value.geometry.GeometryType;
import io.polarj.sql.value.geometry.srs.ReferenceSystem;
import io.polarj.sql.value.geometry.srs.ReferenceSystems;
import io.polarj.sql.value.geometry.srs.Units;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The ranges of a SPATIAL index that hold the rows for which one of the probes can be true. For
 * arguments that the function refuses, they are the whole index, so that it reports the error.
 *
 * @param maxCells see {@link CellSearch}
 */
@NullMarked
public record SpatialKeys(ColumnType column, CellGrid grid, List<Probe> probes, int maxCells)
    implements KeyPlan {
  /** In metres; less than any radius of curvature of an ellipsoid that models the earth. */
  private static final double MIN_EARTH_RADIUS = 6_300_000;

  /** The function that measures a probe's distance. */
  public enum Metric {
    ST_DISTANCE,
    ST_DISTANCE_SPHERE
  }

  /**
   * The rows within a distance of a shape. A predicate has the distance 0.
   *
   * @param distance a Double, which can be infinite
   * @param option the function's third argument: the name of a unit, or the sphere's radius
   */
  public record Probe(Expr shape, Expr distance, Metric metric, @Nullable Expr option) {}

  @Override
  public List<KeyRange> ranges(Object[] outer, EvalContext context) {
    CellSearch search = new CellSearch(GeometryType.of(column) == GeometryType.POINT, maxCells);
    for (Probe probe : probes) {
      Object option = probe.option == null ? null : probe.option.eval(outer, context);
      if ((probe.option == null || option != null)
          && probe.shape.eval(outer, context) instanceof byte[] shape
          && probe.distance.eval(outer, context) instanceof Double distance) {
        // No distance is negative, but a function can still refuse its arguments.
        search.add(region(shape, Math.max(0, distance), probe.metric, option));
      }
    }
    return search.ranges();
  }

  private Envelope region(byte[] shape, double distance, Metric metric, @Nullable Object option) {
    int srid = Objects.requireNonNull(GeometryType.srid(column)).intValue();
    if (Double.isInfinite(distance) || !Geometries.isValid(shape, srid)) {
      return Envelope.Special.UNKNOWN;
    }
    ReferenceSystem system = ReferenceSystems.get(srid);
    return switch (metric) {
      case ST_DISTANCE -> inSystem(shape, distance, system, (String) option);
      case ST_DISTANCE_SPHERE ->
          onSphere(shape, distance, system, option == null ? MIN_EARTH_RADIUS : (Double) option);
    };
  }

  private Envelope inSystem(
      byte[] shape, double distance, ReferenceSystem system, @Nullable String unit) {
    Envelope envelope = Envelope.of(shape, grid);
    return switch (system) {
      case ReferenceSystem.Unitless _ ->
          unit == null ? envelope.grown(distance) : Envelope.Special.UNKNOWN;
      case ReferenceSystem.Projected projected ->
          envelope.grown(
              unit == null ? distance : distance * Units.metres(unit) / projected.metresPerUnit());
      case ReferenceSystem.Geographic _ -> {
        double metres = unit == null ? distance : distance * Units.metres(unit);
        yield envelope.grown(Math.toDegrees(metres / MIN_EARTH_RADIUS));
      }
    };
  }

  private Envelope onSphere(byte[] shape, double distance, ReferenceSystem system, double radius) {
    if (system instanceof ReferenceSystem.Projected || radius <= 0) {
      return Envelope.Special.UNKNOWN;
    }
    // Coordinates in SRID 0 count as degrees. Cells are the same squares in every grid.
    return Envelope.of(shape, grid == CellGrid.PLANE ? CellGrid.DEGREES : grid)
        .grown(Math.toDegrees(distance / radius));
  }
}
