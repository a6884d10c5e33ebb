package io.polarj.sql.expr.spatial;

import io.polarj.sql.expr.Truth;
import io.polarj.sql.value.geometry.analysis.Mbr;
import io.polarj.sql.value.geometry.analysis.Relation;
import io.polarj.sql.value.geometry.analysis.Shape;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.function.BiPredicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The relations between two geometries, and between their bounding rectangles. */
@NullMarked
final class PredicateFunctions {
  /** A test of two shapes that are not empty. Null means that it is not defined for them. */
  private interface Test {
    @Nullable Boolean apply(SpatialCall call, Shape a, Shape b);
  }

  private PredicateFunctions() {}

  static void register() {
    for (Relation relation : Relation.values()) {
      define(
          "ST_" + relation,
          (call, a, b) ->
              relation.isDefined(a.dimension(), b.dimension())
                  ? call.space(a).holds(relation, a, b)
                  : null);
    }
    define("ST_DISJOINT", (call, a, b) -> !call.space(a).holds(Relation.INTERSECTS, a, b));
    defineMbr("MBRCONTAINS", Mbr::contains);
    defineMbr("MBRCOVEREDBY", (a, b) -> b.covers(a));
    defineMbr("MBRCOVERS", Mbr::covers);
    defineMbr("MBRDISJOINT", (a, b) -> !a.intersects(b));
    defineMbr("MBREQUALS", Mbr::coincides);
    defineMbr("MBRINTERSECTS", Mbr::intersects);
    defineMbr("MBROVERLAPS", Mbr::overlaps);
    defineMbr("MBRTOUCHES", Mbr::touches);
    defineMbr("MBRWITHIN", (a, b) -> b.contains(a));
  }

  private static void defineMbr(String name, BiPredicate<Mbr, Mbr> test) {
    define(name, (call, a, b) -> test.test(a.mbr(call.budget()), b.mbr(call.budget())));
  }

  /** Only equality is defined for empty geometries. */
  private static void define(String name, Test test) {
    boolean isEquality = name.endsWith("EQUALS");
    SpatialFunctions.define(
        name,
        MySqlTypes.TRUTH,
        SpatialFunctions.TWO,
        call -> {
          Shape a = call.shape(0);
          Shape b = call.secondShape(a);
          if (a.isEmpty() || b.isEmpty()) {
            return isEquality ? Truth.of(a.isEmpty() && b.isEmpty()) : null;
          }
          Boolean holds = test.apply(call, a, b);
          return holds == null ? null : Truth.of(holds);
        });
  }
}
