package io.polarj.sql.value.geometry.analysis;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.locationtech.jts.geom.Geometry;

/**
 * Divides Cartesian parts into clusters, so that parts of different clusters have no point in
 * common. JTS compares parts in nested loops, and KILL cannot interrupt it. It therefore gets one
 * cluster at a time, and a shape of separate parts costs time in proportion to its size.
 */
@NullMarked
final class Clusters {
  /** The numbers of a cluster's parts in each of two shapes. */
  record Pair(List<Integer> first, List<Integer> second) {}

  private final Budget budget;
  private final PlanarWork work = new PlanarWork();

  /** A union-find forest. The parts of a second shape have the complements of their numbers. */
  private final Map<Integer, Integer> parents = new LinkedHashMap<>();

  private Clusters(Budget budget) {
    this.budget = budget;
  }

  /** There must be at least one part. Clusters and their parts keep the order of the input. */
  static List<List<Geometry>> of(List<Geometry> parts, Budget budget) {
    Clusters clusters = new Clusters(budget);
    PlanarIndex shape = new PlanarIndex(parts, true);
    for (int i = 0; i < parts.size(); i++) {
      int own = i;
      clusters.parents.put(own, own);
      shape
          .partTree(budget)
          .search(
              Box.of(parts.get(i).getEnvelopeInternal()),
              budget,
              other -> {
                if (other < own) {
                  clusters.joinIfMeeting(other, shape.part(other), own, shape.part(own));
                }
              });
    }
    return clusters.sets().stream().map(set -> set.stream().map(parts::get).toList()).toList();
  }

  /**
   * Follows only the contacts between two shapes, and leaves out the parts that have none. The time
   * depends on the parts that lie near the shape with fewer parts.
   */
  static List<Pair> between(PlanarIndex a, PlanarIndex b, Budget budget) {
    if (a.parts().size() < b.parts().size()) {
      return between(b, a, budget).stream()
          .map(pair -> new Pair(/* first= */ pair.second, /* second= */ pair.first))
          .toList();
    }
    Clusters clusters = new Clusters(budget);
    for (int j = 0; j < b.parts().size(); j++) {
      int own = j;
      a.partTree(budget)
          .search(
              Box.of(b.parts().get(j).getEnvelopeInternal()),
              budget,
              other -> clusters.joinIfMeeting(other, a.part(other), ~own, b.part(own)));
    }
    return clusters.sets().stream()
        .map(set ->
            new Pair(
                set.stream().filter(n -> n >= 0).sorted().toList(),
                set.stream().filter(n -> n < 0).map(n -> ~n).sorted().toList()))
        .toList();
  }

  private void joinIfMeeting(int first, PlanarIndex a, int second, PlanarIndex b) {
    int root = root(first);
    int otherRoot = root(second);
    work.count(1);
    if (root != otherRoot && work.meet(a, b, budget)) {
      parents.put(root, root);
      parents.put(otherRoot, root);
    }
  }

  private int root(int part) {
    int root = part;
    for (int up = parents.getOrDefault(root, root);
        up != root;
        up = parents.getOrDefault(root, root)) {
      int above = parents.getOrDefault(up, up);
      parents.put(root, above);
      root = above;
    }
    return root;
  }

  private Collection<List<Integer>> sets() {
    budget.steps(parents.size());
    return List.copyOf(parents.keySet()).stream()
        .collect(Collectors.groupingBy(this::root, LinkedHashMap::new, Collectors.toList()))
        .values();
  }
}
