package io.polarj.sql.bind.rel;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.NullMarked;

/** Finds the correlation variables that a tree uses but does not set. */
@NullMarked
public final class FreeVariables {
  private FreeVariables() {}

  /** The fields that the tree reads, by the id of their variable. */
  public static Map<Integer, ImmutableBitSet> of(RelNode rel) {
    Map<Integer, ImmutableBitSet> free = new TreeMap<>();
    for (RelNode input : rel.getInputs()) {
      merge(free, of(input));
    }
    Map<Integer, ImmutableBitSet> own = new TreeMap<>();
    List<RelNode> nested = new ArrayList<>();
    rel.accept(
        new RexShuttle() {
          @Override
          public RexNode visitFieldAccess(RexFieldAccess access) {
            if (access.getReferenceExpr() instanceof RexCorrelVariable variable) {
              own.merge(
                  variable.id.getId(),
                  ImmutableBitSet.of(access.getField().getIndex()),
                  ImmutableBitSet::union);
            }
            return access;
          }

          @Override
          public RexNode visitSubQuery(RexSubQuery subQuery) {
            nested.add(subQuery.rel);
            return super.visitSubQuery(subQuery);
          }
        });
    nested.forEach(n -> merge(own, of(n)));
    for (CorrelationId set : rel.getVariablesSet()) {
      own.remove(set.getId());
    }
    merge(free, own);
    if (rel instanceof LateralJoin join) {
      free.remove(join.variable());
    }
    return free;
  }

  private static void merge(
      Map<Integer, ImmutableBitSet> into, Map<Integer, ImmutableBitSet> from) {
    from.forEach((id, accessed) -> into.merge(id, accessed, ImmutableBitSet::union));
  }
}
