package io.polarj.sql.value.geometry.analysis;

import io.polarj.sql.value.geometry.Geometries;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.Point;
import org.locationtech.jts.operation.overlayng.OverlayNG;
import org.locationtech.jts.operation.overlayng.OverlayNGRobust;
import org.locationtech.jts.operation.union.UnaryUnionOp;
import org.locationtech.jts.operation.union.UnionStrategy;

/** Merges any number of Cartesian geometries, in steps between which KILL takes effect. */
@NullMarked
record PlanarUnion(Budget budget) implements UnionStrategy {
  /** The parts of the union. */
  List<Geometry> of(List<Geometry> geometries) {
    List<Geometry> parts = geometries.stream().flatMap(g -> Geometries.parts(g).stream()).toList();
    int size = parts.stream().mapToInt(Geometry::getNumPoints).sum();
    budget.steps(size);
    if (parts.size() <= 1) {
      return parts;
    }
    if (PlanarWork.isSmall(size)) {
      return Geometries.parts(OverlayNGRobust.union(parts));
    }
    List<Geometry> result = new ArrayList<>();
    List<Geometry> extended = parts.stream().filter(part -> !(part instanceof Point)).toList();
    if (!extended.isEmpty()) {
      Clusters.of(extended, budget).forEach(cluster -> result.addAll(merged(cluster)));
    }
    // JTS would scan all the rest for each point.
    PlanarIndex rest = new PlanarIndex(List.copyOf(result), true);
    Set<Coordinate> seen = new TreeSet<>();
    for (Geometry part : parts) {
      budget.step();
      if (part instanceof Point point
          && seen.add(point.getCoordinate())
          && (rest.size() == 0 || !rest.covers(point.getCoordinate(), budget))) {
        result.add(point);
      }
    }
    return result;
  }

  private List<Geometry> merged(List<Geometry> cluster) {
    if (cluster.size() == 1) {
      return cluster;
    }
    UnaryUnionOp operation = new UnaryUnionOp(cluster);
    operation.setUnionFunction(this);
    return Geometries.parts(operation.union());
  }

  /** Both operands are valid, so their parts that do not meet the other one stay as they are. */
  @Override
  public Geometry union(Geometry a, Geometry b) {
    PlanarIndex first = new PlanarIndex(Geometries.parts(a), false);
    PlanarIndex second = new PlanarIndex(Geometries.parts(b), false);
    budget.steps(first.size() + second.size());
    if (a.isEmpty() || b.isEmpty()) { // JTS nodes lines this way.
      PlanarWork.admit(a.isEmpty() ? second : first, budget);
      return OverlayNGRobust.overlay(a, b, OverlayNG.UNION);
    }
    if (first.parts().size() + second.parts().size() == 2) {
      return overlay(first, second);
    }
    List<Geometry> result = new ArrayList<>();
    Set<Geometry> merged = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Clusters.Pair pair : Clusters.between(first, second, budget)) {
      pair.first().forEach(i -> merged.add(first.parts().get(i)));
      pair.second().forEach(i -> merged.add(second.parts().get(i)));
      result.addAll(
          Geometries.parts(overlay(first.subset(pair.first()), second.subset(pair.second()))));
    }
    Stream.concat(first.parts().stream(), second.parts().stream())
        .filter(part -> !merged.contains(part))
        .forEach(result::add);
    return Geometries.FACTORY.buildGeometry(result);
  }

  private Geometry overlay(PlanarIndex a, PlanarIndex b) {
    PlanarWork.admit(a, b, true, budget);
    return OverlayNGRobust.overlay(a.geometry(budget), b.geometry(budget), OverlayNG.UNION);
  }

  @Override
  public boolean isFloatingPrecision() {
    return true;
  }
}
