package io.polarj.sql.value.geometry.analysis;

import io.polarj.sql.value.geometry.Geometries;
import io.polarj.sql.value.geometry.GeometryType;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.locationtech.jts.geom.Dimension;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.IntersectionMatrix;
import org.locationtech.jts.geom.Location;
import org.locationtech.jts.geom.Polygonal;
import org.locationtech.jts.operation.relateng.TopologyPredicate;

/**
 * Decides a relation in the plane. JTS adds the intersections of one {@linkplain Clusters cluster}
 * after another to a matrix. Single use.
 */
@NullMarked
final class PlanarRelate implements TopologyPredicate {
  private final Relation relation;
  private final Budget budget;
  private final IntersectionMatrix matrix = new IntersectionMatrix();
  private boolean transposed;
  private boolean preparedIsArea;

  private PlanarRelate(Relation relation, Budget budget) {
    this.relation = relation;
    this.budget = budget;
  }

  static boolean holds(Relation relation, Shape a, Shape b, Budget budget) {
    PlanarRelate relate = new PlanarRelate(relation, budget);
    PlanarIndex first = a.planar();
    PlanarIndex second = b.planar();
    if (first.parts().size() + second.parts().size() == 2
        || PlanarWork.isSmall(first.size() + second.size())) {
      relate.add(first, second);
    } else {
      relate.addClusters(first, second);
    }
    return relation.holds(relate.matrix, a.dimension(), b.dimension());
  }

  private void addClusters(PlanarIndex a, PlanarIndex b) {
    List<Clusters.Pair> pairs = Clusters.between(a, b, budget);
    // No relation depends on the dimension of what lies outside the other shape.
    if (pairs.stream().mapToInt(pair -> pair.first().size()).sum() < a.parts().size()) {
      matrix.set(Location.INTERIOR, Location.EXTERIOR, Dimension.P);
    }
    if (pairs.stream().mapToInt(pair -> pair.second().size()).sum() < b.parts().size()) {
      matrix.set(Location.EXTERIOR, Location.INTERIOR, Dimension.P);
    }
    for (int i = 0; i < pairs.size() && !isKnown(); i++) {
      PlanarIndex first = a.subset(pairs.get(i).first());
      PlanarIndex second = b.subset(pairs.get(i).second());
      for (PlanarIndex ofFirst : pieces(first, second)) {
        for (PlanarIndex ofSecond : pieces(second, first)) {
          if (!isKnown()) {
            add(ofFirst, ofSecond);
          }
        }
      }
    }
  }

  /**
   * Divides a large collection that one polygon holds together. If two separate pieces meet the
   * polygon, they cannot cover it, so no piece adds anything false about their exterior. A point
   * does not count as such a piece, because it may lie only in the polygon's envelope.
   */
  private List<PlanarIndex> pieces(PlanarIndex shape, PlanarIndex other) {
    if (!shape.isMixed()
        || PlanarWork.isSmall(shape.size())
        || other.parts().size() > 1
        || !(other.parts().getFirst() instanceof Polygonal)) {
      return List.of(shape);
    }
    List<PlanarIndex> pieces =
        Clusters.of(shape.parts(), budget).stream()
            .map(parts -> new PlanarIndex(parts, true))
            .toList();
    return pieces.stream().filter(piece -> piece.size() > piece.parts().size()).count() > 1
        ? pieces
        : List.of(shape);
  }

  private void add(PlanarIndex a, PlanarIndex b) {
    transposed = PlanarWork.scans(b, a) < PlanarWork.scans(a, b);
    PlanarIndex prepared = transposed ? b : a;
    PlanarIndex other = transposed ? a : b;
    PlanarWork.admit(prepared, other, false, budget);
    Geometry geometry = other.geometry(budget);
    preparedIsArea =
        prepared.geometry(budget) instanceof Polygonal
            && Geometries.type(geometry) != GeometryType.GEOMCOLLECTION;
    prepared.prepared(budget).evaluate(geometry, this);
  }

  /** Lines need no noding among themselves against an area, whose index JTS then keeps. */
  @Override
  public boolean requireSelfNoding() {
    return relation != Relation.INTERSECTS && !preparedIsArea;
  }

  @Override
  public boolean requireInteraction() {
    return false;
  }

  @Override
  public void updateDimension(int inPrepared, int inOther, int dimension) {
    budget.step();
    matrix.setAtLeast(
        transposed ? inOther : inPrepared, transposed ? inPrepared : inOther, dimension);
  }

  @Override
  public boolean isKnown() {
    return relation.isDecidedBy(matrix);
  }

  @Override
  public void finish() {
    budget.step();
  }

  /** Not used: the matrix decides once it has all clusters. */
  @Override
  public boolean value() {
    return isKnown();
  }

  @Override
  public String name() {
    return relation.name();
  }
}
