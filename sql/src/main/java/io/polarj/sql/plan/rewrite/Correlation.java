package io.polarj.sql.plan.rewrite;

import java.util.Collections;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;

/** Turns some fields of a row into fields of a new correlation variable, for a nested plan. */
public final class Correlation extends RexShuttle {
  private final RexBuilder rex;
  private final CorrelationId id;
  private final IntPredicate outerField;

  public Correlation(RelOptCluster cluster, IntPredicate outerField) {
    this.rex = cluster.getRexBuilder();
    this.id = cluster.createCorrel();
    this.outerField = outerField;
  }

  /** The inverse: turns the fields of correlation variables into those of the row itself. */
  public static RexNode ontoRow(RexNode node) {
    return node.accept(
        new RexShuttle() {
          @Override
          public RexNode visitFieldAccess(RexFieldAccess access) {
            return access.getReferenceExpr() instanceof RexCorrelVariable
                ? new RexInputRef(access.getField().getIndex(), access.getType())
                : access;
          }
        });
  }

  public int variable() {
    return id.getId();
  }

  /** Only the position and the type of the accessed field matter to the compiled expression. */
  @Override
  public RexNode visitInputRef(RexInputRef ref) {
    if (!outerField.test(ref.getIndex())) {
      return ref;
    }
    int width = ref.getIndex() + 1;
    RelDataType row =
        rex.getTypeFactory()
            .createStructType(
                Collections.nCopies(width, ref.getType()),
                IntStream.range(0, width).mapToObj(field -> "f" + field).toList());
    return rex.makeFieldAccess(rex.makeCorrel(row, id), ref.getIndex());
  }
}
