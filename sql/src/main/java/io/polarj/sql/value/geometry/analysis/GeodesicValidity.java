package io.polarj.sql.value.geometry.analysis;

import io.polarj.sql.value.geometry.analysis.GeodesicIndex.Edge;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.locationtech.jts.geom.Coordinate;

/** The rules of the OpenGIS standard for simple lines and valid polygons, on the ellipsoid. */
@NullMarked
final class GeodesicValidity {
  /** Decides whether two edges of different paths may touch at a point. */
  private interface ContactRule {
    boolean allows(GeodesicPath a, GeodesicPath b, Coordinate point);
  }

  /** A point where rings of one polygon touch. */
  private record Touch(int part, Coordinate point) {}

  private final GeodesicIndex shape;
  private final Budget budget;
  private final GeodesicNodes nodes;

  /** The rings and their touches, as a union-find forest. */
  private final Map<Object, Object> parents = new HashMap<>();

  private final Set<List<Object>> links = new HashSet<>();
  private boolean violated;

  private GeodesicValidity(GeodesicIndex shape, Budget budget) {
    this.shape = shape.unambiguous();
    this.budget = budget;
    nodes = new GeodesicNodes(shape.ellipsoid(), budget);
  }

  static boolean areSimple(GeodesicIndex lines, Budget budget) {
    GeodesicValidity check = new GeodesicValidity(lines, budget);
    return check.hasOnly((a, b, point) -> check.isEnd(a, point) && check.isEnd(b, point));
  }

  static boolean areValid(GeodesicIndex polygons, Budget budget) {
    GeodesicValidity check = new GeodesicValidity(polygons, budget);
    return polygons.paths().stream().allMatch(ring -> ring.arcs().size() >= 3)
        && check.hasOnly(check::keepsInteriorConnected)
        && polygons.edges().stream().allMatch(check::isNestedProperly);
  }

  /** Whether edges neither cross nor overlap, and paths touch only as the rule allows. */
  private boolean hasOnly(ContactRule rule) {
    for (Edge edge : shape.edges()) {
      shape.search(
          edge.arc().box(),
          budget,
          other -> violated = violated || (!other.equals(edge) && !mayMeet(edge, other, rule)));
      if (violated) {
        return false;
      }
    }
    return true;
  }

  private boolean mayMeet(Edge a, Edge b, ContactRule rule) {
    List<Coordinate> contacts =
        Stream.concat(endsOn(a.arc(), b.arc()), endsOn(b.arc(), a.arc()))
            .map(nodes::intern)
            .distinct()
            .toList();
    if (contacts.size() != 1) {
      return contacts.isEmpty() && a.arc().crossing(b.arc()) == null;
    }
    if (a.path() != b.path()) {
      return rule.allows(a.path(), b.path(), contacts.getFirst());
    }
    int apart = Math.abs(a.index() - b.index());
    return apart == 1 || (apart == a.path().arcs().size() - 1 && isClosed(a.path()));
  }

  private static Stream<Coordinate> endsOn(Arc arc, Arc other) {
    return Stream.of(arc.from(), arc.to()).filter(other::contains);
  }

  private Coordinate start(GeodesicPath path) {
    return nodes.intern(path.arcs().getFirst().from());
  }

  private Coordinate end(GeodesicPath path) {
    return nodes.intern(path.arcs().getLast().to());
  }

  private boolean isClosed(GeodesicPath path) {
    return start(path) == end(path);
  }

  private boolean isEnd(GeodesicPath path, Coordinate node) {
    return !isClosed(path) && (start(path) == node || end(path) == node);
  }

  /** Rings that touch in a cycle cut off a piece of the interior. */
  private boolean keepsInteriorConnected(GeodesicPath a, GeodesicPath b, Coordinate point) {
    Touch touch = new Touch(a.part(), point);
    return a.part() != b.part() || (link(a, touch) && link(b, touch));
  }

  private boolean link(GeodesicPath ring, Touch touch) {
    if (!links.add(List.of(ring, touch))) {
      return true;
    }
    Object ringRoot = root(ring);
    Object touchRoot = root(touch);
    if (ringRoot.equals(touchRoot)) {
      return false;
    }
    parents.put(touchRoot, ringRoot);
    return true;
  }

  private Object root(Object member) {
    Object root = member;
    for (Object up = parents.get(root); up != null; up = parents.get(root)) {
      budget.step();
      root = up;
    }
    return root;
  }

  /** A hole lies in its shell and in no other hole, and no ring lies in another polygon. */
  private boolean isNestedProperly(Edge edge) {
    GeodesicPath ring = edge.path();
    if (shape.paths().size() == 1) {
      return true;
    }
    Set<Integer> expected = ring.role() == GeodesicPath.Role.HOLE ? Set.of(ring.part()) : Set.of();
    return new GeodesicNoding(shape.ellipsoid(), List.of(shape), budget)
        .pieces(edge.arc()).stream()
            .allMatch(piece -> {
              Set<GeodesicPath> around = shape.ringsAround(piece.middle(), budget);
              around.remove(ring);
              return Neighbourhood.polygons(around).equals(expected);
            });
  }
}
