package io.polarj.sql.value.geometry.analysis;

import io.polarj.sql.value.geometry.Geometries;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.locationtech.jts.geom.Dimension;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.operation.overlayng.OverlayNG;
import org.locationtech.jts.operation.overlayng.OverlayNGRobust;

/**
 * Set operations in the plane. JTS accepts only operands of one dimension, so a collection is split
 * into a layer for each.
 */
@NullMarked
record PlanarOverlay(Budget budget) {
  List<Geometry> apply(SetOperation operation, Shape a, Shape b) {
    List<Geometry> results = new ArrayList<>();
    switch (operation) {
      case UNION -> {
        results.addAll(layers(a));
        results.addAll(layers(b));
      }
      case INTERSECTION -> {
        List<Geometry> others = layers(b);
        for (Geometry layer : layers(a)) {
          others.forEach(other -> results.add(overlay(layer, other, OverlayNG.INTERSECTION)));
        }
      }
      case DIFFERENCE -> results.addAll(difference(layers(a), layers(b)));
      case SYMDIFFERENCE -> {
        results.addAll(difference(layers(a), layers(b)));
        results.addAll(difference(layers(b), layers(a)));
      }
    }
    return results.size() == 1 ? Geometries.parts(results.getFirst()) : union(results);
  }

  /** The parts of the union. */
  List<Geometry> union(List<Geometry> geometries) {
    List<Geometry> parts = geometries.stream().flatMap(g -> Geometries.parts(g).stream()).toList();
    if (parts.size() <= 1) {
      return parts;
    }
    PlanarWork.admit(new PlanarIndex(parts, true), budget);
    return Geometries.parts(OverlayNGRobust.union(parts));
  }

  private List<Geometry> difference(List<Geometry> layers, List<Geometry> others) {
    List<Geometry> results = new ArrayList<>();
    for (Geometry layer : layers) {
      Geometry rest = layer;
      for (Geometry other : others) {
        if (!rest.isEmpty() && other.getDimension() >= rest.getDimension()) {
          rest = overlay(rest, other, OverlayNG.DIFFERENCE);
        }
      }
      results.add(rest);
    }
    return results;
  }

  private List<Geometry> layers(Shape shape) {
    Map<Integer, List<Geometry>> byDimension = new TreeMap<>();
    for (Geometry part : shape.parts()) {
      byDimension.computeIfAbsent(part.getDimension(), _ -> new ArrayList<>()).add(part);
    }
    if (shape.isMixed()) {
      byDimension.computeIfPresent(Dimension.A, (_, polygons) -> union(polygons));
    }
    return byDimension.values().stream()
        .filter(parts -> !parts.isEmpty())
        .map(Geometries.FACTORY::buildGeometry)
        .toList();
  }

  private Geometry overlay(Geometry a, Geometry b, int operation) {
    PlanarWork.admit(
        new PlanarIndex(Geometries.parts(a), false),
        new PlanarIndex(Geometries.parts(b), false),
        budget);
    return OverlayNGRobust.overlay(a, b, operation);
  }
}
