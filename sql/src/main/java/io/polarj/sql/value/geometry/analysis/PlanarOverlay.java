package io.polarj.sql.value.geometry.analysis;

import io.polarj.sql.value.geometry.Geometries;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.locationtech.jts.geom.Dimension;
import org.locationtech.jts.geom.Envelope;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.TopologyException;
import org.locationtech.jts.noding.snap.SnappingNoder;
import org.locationtech.jts.operation.overlayng.OverlayNG;
import org.locationtech.jts.operation.overlayng.OverlayNGRobust;

/**
 * Set operations in the plane. JTS accepts only operands of one dimension, so a collection is split
 * into a layer for each, and its polygons are merged.
 *
 * <p>Merging rounds the crossings of edges, which moves those edges slightly. The other operand's
 * edges are therefore snapped to them, and its points are located in the original polygons.
 */
@NullMarked
record PlanarOverlay(Budget budget) {
  /** The distance of snapping, relative to the largest coordinate. */
  private static final double TOLERANCE = 1e-14;

  private record Layer(Geometry geometry, boolean merged) {}

  List<Geometry> apply(SetOperation operation, Shape a, Shape b) {
    if (PlanarWork.isSmall(a.planar().size() + b.planar().size())
        || a.parts().size() + b.parts().size() == 2) {
      return applyAtOnce(operation, a, b);
    }
    Set<Geometry> first = Collections.newSetFromMap(new IdentityHashMap<>());
    first.addAll(a.parts());
    List<Geometry> results = new ArrayList<>();
    for (List<Geometry> cluster :
        Clusters.of(Stream.concat(a.parts().stream(), b.parts().stream()).toList(), budget)) {
      EnclosedParts enclosed = new EnclosedParts(cluster, first::contains, budget);
      List<Geometry> ofFirst = enclosed.rest().stream().filter(first::contains).toList();
      List<Geometry> ofSecond =
          enclosed.rest().stream().filter(part -> !first.contains(part)).toList();
      List<Geometry> ofRest = List.of();
      if (!ofFirst.isEmpty() && !ofSecond.isEmpty()) {
        ofRest = applyAtOnce(operation, a.withParts(ofFirst), b.withParts(ofSecond));
      } else if (operation.includes(ofSecond.isEmpty(), ofFirst.isEmpty())) {
        ofRest = union(enclosed.rest());
      }
      results.addAll(enclosed.complete(operation, ofRest));
    }
    return results;
  }

  private List<Geometry> applyAtOnce(SetOperation operation, Shape a, Shape b) {
    List<Geometry> results = new ArrayList<>();
    switch (operation) {
      case UNION -> {
        layers(a).forEach(layer -> results.add(layer.geometry));
        layers(b).forEach(layer -> results.add(layer.geometry));
      }
      case INTERSECTION -> {
        List<Layer> others = layers(b);
        for (Layer layer : layers(a)) {
          others.forEach(other -> results.add(overlay(layer, other, OverlayNG.INTERSECTION)));
        }
        results.addAll(pointsInMerged(a, b));
        results.addAll(pointsInMerged(b, a));
      }
      case DIFFERENCE -> results.addAll(difference(a, b));
      case SYMDIFFERENCE -> {
        results.addAll(difference(a, b));
        results.addAll(difference(b, a));
      }
    }
    return results.size() == 1 ? Geometries.parts(results.getFirst()) : union(results);
  }

  private List<Geometry> union(List<Geometry> geometries) {
    return new PlanarUnion(budget).of(geometries);
  }

  private List<Geometry> difference(Shape a, Shape b) {
    Set<Geometry> covered = Collections.newSetFromMap(new IdentityHashMap<>());
    covered.addAll(pointsInMerged(a, b));
    List<Geometry> parts = a.parts().stream().filter(part -> !covered.contains(part)).toList();
    List<Layer> others = layers(b);
    List<Geometry> results = new ArrayList<>();
    for (Layer layer : layers(parts, isMerged(a))) {
      Layer rest = layer;
      for (Layer other : others) {
        if (!rest.geometry.isEmpty()
            && other.geometry.getDimension() >= rest.geometry.getDimension()) {
          rest = new Layer(overlay(rest, other, OverlayNG.DIFFERENCE), layer.merged);
        }
      }
      results.add(rest.geometry);
    }
    return results;
  }

  private static boolean isMerged(Shape shape) {
    return shape.isMixed()
        && shape.parts().stream().filter(part -> part.getDimension() == Dimension.A).count() > 1;
  }

  /** The points of {@code shape} that lie in {@code other}, if its polygons are merged. */
  private List<Geometry> pointsInMerged(Shape shape, Shape other) {
    List<Geometry> points =
        shape.parts().stream().filter(part -> part.getDimension() == Dimension.P).toList();
    if (points.isEmpty() || !isMerged(other)) {
      return List.of();
    }
    return points.stream()
        .filter(point -> other.planar().covers(point.getCoordinate(), budget))
        .toList();
  }

  private List<Layer> layers(Shape shape) {
    return layers(shape.parts(), isMerged(shape));
  }

  private List<Layer> layers(List<Geometry> parts, boolean merges) {
    Map<Integer, List<Geometry>> byDimension = new TreeMap<>();
    for (Geometry part : parts) {
      byDimension.computeIfAbsent(part.getDimension(), _ -> new ArrayList<>()).add(part);
    }
    if (merges) {
      byDimension.computeIfPresent(Dimension.A, (_, polygons) -> union(polygons));
    }
    return byDimension.values().stream()
        .filter(layer -> !layer.isEmpty())
        .map(Geometries.FACTORY::buildGeometry)
        .map(layer -> new Layer(layer, merges && layer.getDimension() == Dimension.A))
        .toList();
  }

  private Geometry overlay(Layer a, Layer b, int operation) {
    PlanarWork.admit(
        new PlanarIndex(Geometries.parts(a.geometry), false),
        new PlanarIndex(Geometries.parts(b.geometry), false),
        true,
        budget);
    return a.merged || b.merged
        ? snappedOverlay(a.geometry, b.geometry, operation)
        : OverlayNGRobust.overlay(a.geometry, b.geometry, operation);
  }

  private static Geometry snappedOverlay(Geometry a, Geometry b, int operation) {
    double distance = TOLERANCE * Math.max(magnitude(a), magnitude(b));
    try {
      return OverlayNG.overlay(a, b, operation, new SnappingNoder(distance));
    } catch (TopologyException _) {
      return OverlayNGRobust.overlay(a, b, operation); // which tries larger distances
    }
  }

  static double magnitude(Geometry geometry) {
    Envelope box = geometry.getEnvelopeInternal();
    return DoubleStream.of(box.getMinX(), box.getMaxX(), box.getMinY(), box.getMaxY())
        .map(Math::abs)
        .reduce(0, Math::max);
  }
}
